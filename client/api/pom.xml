<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick-client</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-client-api</artifactId>

  <name>tallystick-client-api</name>
  <description>The client library: sessions, orders, event-stream reader.</description>

  <properties>
    <!-- What users program against: every public element is documented in full. -->
    <doclint>all/protected</doclint>
    <test.support.sources.skip>false</test.support.sources.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-codecs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aeron</groupId>
      <artifactId>aeron-cluster</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.children="append">
                <!-- Public for the library's other package, not for its users. -->
                <!-- The builders say each call in a sentence; tags would repeat it. -->
                <arg>-Xdoclint/package:-org.tallystick.client.transport,-org.tallystick.client.order,-org.tallystick.client.trading</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
