<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.proglog</groupId>
    <artifactId>proglog-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>exam</artifactId>
  <name>Proglog exam</name>
  <description>A reader's cluster under load and faults, and its score beside the model answer and the production node.</description>

  <properties>
    <tests.flags>-XX:-UseZGC -XX:+UseSerialGC</tests.flags>
    <tests.phase>integration-test</tests.phase>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <!-- Like a reader's project, it uses what the module course brings. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch10-deploy</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>course</artifactId>
    </dependency>
    <!-- The load and the checker need none of their modules' libraries. -->
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>benchmarks</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>torture</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>
</project>
