<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-cluster-node</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-system-tests</artifactId>

  <name>tallystick-system-tests</name>
  <description>Clusters of several nodes, whose nodes come, go, die and are damaged. Tests only.</description>

  <properties>
    <!-- Tests that take minutes run with -Dtallystick.system.long=true. -->
    <tallystick.system.long>false</tallystick.system.long>
    <!-- The first tier has a real cluster here. -->
    <no.process.jvm/>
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
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-engine</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-client-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-flow</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-perf</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <environmentVariables>
            <!-- For the nodes that tests start. -->
            <JAVA_TOOL_OPTIONS>${test.jvm} ${shared.classes.jvm}</JAVA_TOOL_OPTIONS>
          </environmentVariables>
          <systemPropertyVariables>
            <tallystick.system.long>${tallystick.system.long}</tallystick.system.long>
            <!-- A client notices after 5 s instead of 10 that all nodes are gone. -->
            <aeron.image.liveness.timeout>5s</aeron.image.liveness.timeout>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
