<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-flow</artifactId>

  <name>tallystick-flow</name>
  <description>Flow files: format, generator, importers, running them in every mode.</description>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-embedded</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
