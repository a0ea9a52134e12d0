<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-client</artifactId>
  <packaging>pom</packaging>

  <name>tallystick-client</name>
  <description>What a user puts into a program of their own.</description>

  <modules>
    <module>api</module>
    <module>admin</module>
    <module>embedded</module>
    <module>connector</module>
    <module>examples</module>
  </modules>
</project>
