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

  <artifactId>proglog-client</artifactId>
  <name>Proglog client</name>
  <description>The client library of a cluster: producers and consumers that find the leader.</description>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <spotless.check.skip>true</spotless.check.skip>
  </properties>

  <!-- Netty first: of two versions equally near, Maven takes the first. Exclusions are annotations and empty jars that
       nothing needs to run, and classes of which FailureDetails reads the bytes. -->
  <dependencies>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-buffer</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-common</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport</artifactId>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-handler-proxy</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>listenablefuture</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.j2objc</groupId>
          <artifactId>j2objc-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-core</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.android</groupId>
          <artifactId>annotations</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.grpc</groupId>
          <artifactId>grpc-context</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>animal-sniffer-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>animal-sniffer-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.api.grpc</groupId>
          <artifactId>proto-google-common-protos</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>animal-sniffer-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-util</artifactId>
      <exclusions>
        <exclusion>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>animal-sniffer-annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- It has no sources of its own: it is compiled from Proglog and what that uses of chapters 1, 4, 5 and 9. -->
    <sourceDirectory>${project.build.directory}/sources</sourceDirectory>

    <resources>
      <!-- for clients in other languages -->
      <resource>
        <directory>../../ch04-grpc/src/main/proto</directory>
      </resource>
      <resource>
        <directory>../../ch09-loadbalance/src/main/proto</directory>
      </resource>
    </resources>

    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>wire</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${project.basedir}/../../ch04-grpc/src/main/proto</sourceDirectory>
                <sourceDirectory>${project.basedir}/../../ch09-loadbalance/src/main/proto</sourceDirectory>
              </sourceDirectories>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- javac finds the other classes through -sourcepath. The chapters' own builds have checked them. -->
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/../../ch01-http-log/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../ch04-grpc/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../ch05-security/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.basedir}/../../ch09-loadbalance/src/main/java</compileSourceRoot>
                <compileSourceRoot>${project.build.directory}/generated-sources/protobuf</compileSourceRoot>
              </compileSourceRoots>
              <includes>
                <include>proglog/loadbalance/Proglog.java</include>
                <include>proglog/loadbalance/*Provider.java</include>
                <include>proglog/grpc/*Provider.java</include>
                <include>proglog/package-info.java</include>
                <include>proglog/background/package-info.java</include>
                <include>proglog/limits/package-info.java</include>
                <include>proglog/text/package-info.java</include>
                <include>proglog/grpc/package-info.java</include>
                <include>proglog/security/package-info.java</include>
                <include>proglog/loadbalance/package-info.java</include>
              </includes>
              <implicit>class</implicit>
              <proc>none</proc>
              <!-- Without the names of variables, the library and its dependencies stay at 12 MB. The jar of sources has them. -->
              <debuglevel>lines,source</debuglevel>
              <parameters>false</parameters>
              <compilerArgs combine.self="override"/>
              <annotationProcessorPaths combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The compiler plugin looks for changes in the named files only. -->
          <execution>
            <id>no-stale-classes</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.outputDirectory}"/>
                <dependset>
                  <srcfileset dir="${project.basedir}/../.." includes="ch01-*/src/main/**,ch04-*/src/main/**,ch05-*/src/main/**,ch09-*/src/main/**,ch09-*/client/pom.xml"/>
                  <targetfileset dir="${project.build.outputDirectory}" includes="**/*.class"/>
                </dependset>
              </target>
            </configuration>
          </execution>
          <!-- for the jars of sources and Javadoc -->
          <execution>
            <id>sources</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.sourceDirectory}"/>
                <copy todir="${project.build.sourceDirectory}">
                  <fileset dir="../.." includes="ch*/src/main/java/proglog/**/*.java">
                    <present targetdir="${project.build.outputDirectory}">
                      <regexpmapper from="^ch[^/]*/src/main/java/(.*)\.java$" to="\1.class" handledirsep="true"/>
                    </present>
                  </fileset>
                  <regexpmapper from="^ch[^/]*/src/main/java/(.*)$" to="\1" handledirsep="true"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <!-- The POM lies beside the jar, and a copy would count towards the library's 12 MB. -->
            <addMavenDescriptor>false</addMavenDescriptor>
            <manifestEntries>
              <Automatic-Module-Name>dev.proglog.client</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <!-- The chapters' comments also name classes that are not in here. -->
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <doclint>all,-missing,-reference</doclint>
          <failOnWarnings>false</failOnWarnings>
        </configuration>
      </plugin>
      <!-- Published without its parent: a program's build needs no other file of ours. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
