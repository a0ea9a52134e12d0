<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-client</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-admin</artifactId>

  <name>tallystick-admin</name>
  <description>Administration of an exchange of several shards: placement, common ids, partial results, and the relay of transfers.</description>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
