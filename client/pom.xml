<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.stowage</groupId>
    <artifactId>stowage-parent</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>

  <artifactId>stowage-client</artifactId>
  <name>Stowage client</name>
  <description>The client SDK: extent managers, chunks and operators.</description>

  <properties>
    <maven.compiler.release>${sdk.java.release}</maven.compiler.release>
    <tests.forks>2</tests.forks>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-codecs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-driver</artifactId>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-fixtures</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-engine</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The name that Java derived from the file names of the first releases. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>stowage.client</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- Javadoc references must resolve, and the whole API must be documented. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Xdoclint:all/protected,reference/private,syntax/private,html/private</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- For the tarball. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <overview>${project.basedir}/src/main/javadoc/overview.html</overview>
          <doctitle>Stowage SDK ${project.version}</doctitle>
          <!-- Public for Stowage's other modules. What was released stays compatible. -->
          <sourceFileExcludes>
            <exclude>io/stowage/client/AsyncConnect.java</exclude>
            <exclude>io/stowage/client/ClusterCredentials.java</exclude>
            <exclude>io/stowage/client/ConnectState.java</exclude>
            <exclude>io/stowage/client/InProcessServer.java</exclude>
            <exclude>io/stowage/client/MemberAnswer.java</exclude>
            <exclude>io/stowage/client/RollCall.java</exclude>
            <exclude>io/stowage/client/ServerChannel.java</exclude>
            <exclude>io/stowage/client/StowageClient.java</exclude>
            <exclude>io/stowage/client/chunk/ChunkProtocol.java</exclude>
            <exclude>io/stowage/client/frame/CommandIdentity.java</exclude>
            <exclude>io/stowage/client/frame/Frame*.java</exclude>
            <exclude>io/stowage/client/internal/**</exclude>
            <exclude>io/stowage/client/keeper/internal/**</exclude>
            <exclude>io/stowage/client/space/KeeperChannel.java</exclude>
            <exclude>io/stowage/client/space/FreeRequest.java</exclude>
          </sourceFileExcludes>
          <!-- In legacy mode the plugin passes no source path, and the excluded classes could not be resolved. -->
          <additionalOptions>-sourcepath '${project.build.sourceDirectory}'</additionalOptions>
          <groups>
            <group>
              <title>Main packages</title>
              <packages>io.stowage.client:io.stowage.client.keeper:io.stowage.client.chunk:io.stowage.client.blocking</packages>
            </group>
            <group>
              <title>Below the keeper</title>
              <packages>io.stowage.client.space:io.stowage.client.frame</packages>
            </group>
          </groups>
        </configuration>
        <executions>
          <execution>
            <id>pages</id>
            <phase>package</phase>
            <goals>
              <goal>javadoc-no-fork</goal>
            </goals>
            <configuration>
              <skip>${assembly.skipAssembly}</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
