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

  <artifactId>proglog-bom</artifactId>
  <packaging>pom</packaging>
  <name>Proglog BOM</name>
  <description>The versions of Proglog's libraries, for the dependencyManagement of a program.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>proglog-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch01-http-log</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch03-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch04-grpc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch05-security</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch06-observability</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch07-discovery</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch08-consensus</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch08-engine-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch08-engine-atomix</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch08-engine-jraft</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch09-loadbalance</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch10-deploy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.proglog</groupId>
        <artifactId>ch10-logs</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Published without its parent, which would set the versions of other libraries, too. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <pomElements>
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
