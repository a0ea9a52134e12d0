<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick</artifactId>
    <version>0.5.0</version>
    <relativePath>../..</relativePath>
  </parent>

  <artifactId>tallystick-store</artifactId>

  <name>tallystick-store</name>
  <description>Events as rows of tables, and what keeps them: a history of Parquet files, DuckDB and PostgreSQL.</description>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-client-api</artifactId>
      <exclusions>
        <exclusion>
          <!-- The store takes events from its caller. It opens no connection, so it needs no Aeron and no media driver. -->
          <groupId>io.aeron</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.parquet</groupId>
      <artifactId>parquet-column</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.duckdb</groupId>
      <artifactId>duckdb_jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <exclusions>
        <exclusion>
          <!-- Annotations for its own build. -->
          <groupId>org.checkerframework</groupId>
          <artifactId>checker-qual</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-test-support</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
