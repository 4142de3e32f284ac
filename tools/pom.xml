<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.proglog</groupId>
    <artifactId>proglog-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>tools</artifactId>
  <packaging>pom</packaging>
  <name>Proglog tools</name>
  <description>The parent of the tools that use libraries which no chapter needs, with their versions.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>

    <archunit.version>1.5.1</archunit.version>
    <docker-java.version>3.7.1</docker-java.version>
    <helm-java.version>0.0.21</helm-java.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jmh.version>1.37</jmh.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.github.docker-java</groupId>
        <artifactId>docker-java-api</artifactId>
        <version>${docker-java.version}</version>
      </dependency>
      <dependency>
        <groupId>com.marcnuri.helm-java</groupId>
        <artifactId>helm-java</artifactId>
        <version>${helm-java.version}</version>
      </dependency>
      <dependency>
        <groupId>com.marcnuri.helm-java</groupId>
        <artifactId>linux-amd64</artifactId>
        <version>${helm-java.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
