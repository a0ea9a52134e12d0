<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-client</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>tallystick-terminal</artifactId>

  <name>tallystick-terminal</name>
  <description>The tally command line.</description>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-codecs</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-engine</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-node</artifactId>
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
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-flow</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-archive-tools</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-gateway</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-perf</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>tally</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- For the nodes that tests start. -->
            <JAVA_TOOL_OPTIONS>${test.jvm}</JAVA_TOOL_OPTIONS>
          </environmentVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Before the jar, so that a tally.jar that exists has its libraries beside it. -->
            <id>copy-libraries</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <!-- Its time says when the whole was last built: scripts/tally compares sources with it. -->
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>org.tallystick.terminal.Tally</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
