<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.proglog</groupId>
    <artifactId>proglog-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>

  <artifactId>ch08-engine-jraft</artifactId>
  <name>Proglog engine: SOFAJRaft</name>
  <description>The default engine: SOFAJRaft on chapter 3's log.</description>

  <properties>
    <tests.host>ch10-deploy</tests.host>
    <tests.flags>@../../../tools/launcher/tls-test.flags</tests.flags>
    <!-- -Ppit; docs/development/mutations.md has the reasons -->
    <pit.excludedClasses>*.jraft.JRaftStateMachine*,*.jraft.ReadIndexRequests*,*.rpc.RpcStream*,*.rpc.VoterConnections*,*.jraft.JRaftConsensus*,*.rpc.PeerClient*,*.rpc.InboundStream*,*.rpc.PeerRpc*,*.jraft.JRaftStats*,*.jraft.Proposal,*.jraft.JRaftNode*,*.jraft.LeadershipTracker,*.rpc.JRaftOptions,*.jraft.SnapshotScheduler*,*.jraft.StateSnapshots,*.jraft.JRaftStorageFactory,*.jraft.ConfigurationChanges*,*.jraft.CatchUpWatch*,*.rpc.ControlStreams*,*.jraft.EarlyElection*,*.rpc.GroupResources*,*.rpc.GrpcTransport*,*.internals.HeldEntries*,*.rpc.InboundConnection*,*.rpc.InboundLink*,*.rpc.Isolation*,*.jraft.JRaftGroups*,*.rpc.LinkTransport*,*.internals.LockedNode*,*.jraft.LogCleaning*,*.jraft.LogOpener,*.jraft.NodeEvents,*.jraft.NodeOpener,*.jraft.NodeFailure*,*.jraft.NodeGuard*,*.internals.ReleasedEntries*,*.jraft.Relocation*,*.internals.ReplicatorPause*,*.rpc.VoteRequestProcessor*</pit.excludedClasses>
    <pit.score>85</pit.score>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.alipay.sofa</groupId>
      <artifactId>jraft-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.lmax</groupId>
      <artifactId>disruptor</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch01-http-log</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch03-storage</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch08-engine-api</artifactId>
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
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch01-http-log</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.proglog</groupId>
      <artifactId>ch08-engine-api</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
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
    <plugins>
      <!-- SOFAJRaft's messages, compiled again: those in its jar come from an old protoc with a known vulnerability.
           Ours must come before its jar on the class path. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>messages-of-jraft</id>
            <phase>initialize</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>com.alipay.sofa</groupId>
                  <artifactId>jraft-core</artifactId>
                  <version>${jraft.version}</version>
                  <classifier>sources</classifier>
                  <includes>*.proto</includes>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/jraft-proto</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>messages-of-jraft</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <sourceDirectories>
                <sourceDirectory>${project.build.directory}/jraft-proto</sourceDirectory>
              </sourceDirectories>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- One generated class uses a deprecated member of another. The changed order of the modifiers keeps a second
           run from replacing it again. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>messages-of-jraft</id>
            <phase>process-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <replace file="${project.build.directory}/generated-sources/protobuf/com/alipay/sofa/jraft/rpc/RpcRequests.java" token="public final class RpcRequests {" value="@SuppressWarnings(&quot;deprecation&quot;) final public class RpcRequests {"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
