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

  <artifactId>torture</artifactId>
  <name>Proglog torture</name>
  <description>Clusters of processes under faults, and a checker of what they promised.</description>

  <properties>
    <tests.flags>-XX:-UseZGC -XX:+UseSerialGC</tests.flags>
    <tests.phase>integration-test</tests.phase>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch01-http-log</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch04-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch05-security</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch09-loadbalance</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch10-deploy</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch03-storage</artifactId>
    </dependency>
    <!-- what nodes run -->
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch08-consensus</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- what a cluster gets before its first partition -->
      <resource>
        <directory>../../broker/topics/acl</directory>
        <targetPath>proglog/torture</targetPath>
      </resource>
    </resources>
    <plugins>
      <!-- the client of JavaMember -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-client</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifact>org.apache.kafka:kafka-clients:${kafka.oldest.version}</artifact>
              <outputDirectory>${project.build.directory}/oldest</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
