<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.stowage</groupId>
    <artifactId>stowage-parent</artifactId>
    <version>0.5.0-SNAPSHOT</version>
  </parent>

  <artifactId>stowage-system-tests</artifactId>
  <name>Stowage system tests</name>
  <description>The fault suite: three real members under overlapping faults. Not shipped.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-scenario</artifactId>
    </dependency>
    <dependency>
      <groupId>io.stowage</groupId>
      <artifactId>stowage-fixtures</artifactId>
    </dependency>
  </dependencies>
</project>
