<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-cluster-node</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-simulator</artifactId>

  <name>tallystick-simulator</name>
  <!-- A module of its own, because its classes in io.aeron hide Aeron's classes of the same names. -->
  <description>Elections of Aeron's consensus module on a simulated network and clock. Tests only.</description>

  <properties>
    <test.forks>1</test.forks>
    <test.jvm/>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-node</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
