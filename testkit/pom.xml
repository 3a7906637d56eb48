<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.stowage</groupId>
    <artifactId>stowage-parent</artifactId>
    <version>0.9.0-SNAPSHOT</version>
  </parent>

  <artifactId>stowage-testkit</artifactId>
  <name>Stowage test kit</name>
  <description>An in-process Stowage and contract tests, for stores that are built on the SDK.</description>

  <properties>
    <maven.javadoc.skip>false</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-memory-table</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-store</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Users choose the version, so use only what JUnit 5 has. -->
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>stowage.testkit</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The comments describe parameters and results in their text. -->
          <doclint>all,-missing</doclint>
          <legacyMode>true</legacyMode>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
