<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.tallystick</groupId>
    <artifactId>tallystick</artifactId>
    <version>0.5.0</version>
  </parent>

  <artifactId>tallystick-codecs</artifactId>

  <name>tallystick-codecs</name>
  <description>SBE schemas and the codecs generated from them, limits, fixed-point text.</description>

  <properties>
    <sbe.schemas>${project.basedir}/src/main/resources/sbe</sbe.schemas>
    <!-- The messages that got fields with version 1 of their schema. -->
    <sbe.version1.messages>Order(Accepted|Rejected|Replaced|Reduced|Cancelled|Expired|ChangeRejected|CancelReject)|Trade|ExecutionReport</sbe.version1.messages>
    <sbe.input>${project.build.directory}/schemas</sbe.input>
    <sbe.output>${project.build.directory}/generated-sources/sbe</sbe.output>
    <sbe.cpp.output>${project.build.directory}/cpp</sbe.cpp.output>
    <tallystick.parent>${project.basedir}/..</tallystick.parent>
    <test.support.sources.skip>false</test.support.sources.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.tallystick</groupId>
      <artifactId>tallystick-base</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <!-- A second XXH64 to compare with. -->
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
      <scope>test</scope>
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
                <!-- Generated: their text comes from the schemas' descriptions, which are not Javadoc. -->
                <arg>-Xdoclint/package:-org.tallystick.codecs.entry,-org.tallystick.codecs.events,-org.tallystick.codecs.feed,-org.tallystick.codecs.gateway,-org.tallystick.codecs.snapshot,-org.tallystick.codecs.types</arg>
              </compilerArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>uk.co.real-logic</groupId>
            <artifactId>sbe-tool</artifactId>
            <version>${sbe.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>generate-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:unless="ant:unless">
                <presetdef name="sbe-tool">
                  <java classname="uk.co.real_logic.sbe.SbeTool" classpathref="maven.plugin.classpath" fork="true" failonerror="true">
                    <jvmarg line="${jvm.opens} -XX:TieredStopAtLevel=1"/>
                    <sysproperty key="sbe.xinclude.aware" value="true"/>
                    <sysproperty key="sbe.types.package.override" value="true"/>
                    <sysproperty key="sbe.validation.stop.on.error" value="true"/>
                    <sysproperty key="sbe.generate.ir" value="false"/>
                    <!-- The released name "operator" is a keyword of C++ and C#. Errors still fail the build. -->
                    <redirector>
                      <errorfilterchain>
                        <linecontainsregexp negate="true">
                          <regexp pattern="name is not valid for C(\+\+|#): operator"/>
                        </linecontainsregexp>
                      </errorfilterchain>
                    </redirector>
                    <arg file="${sbe.input}/gateway.xml"/>
                    <arg file="${sbe.input}/feed.xml"/>
                    <arg file="${sbe.input}/order-entry.xml"/>
                    <arg file="${sbe.input}/events.xml"/>
                  </java>
                </presetdef>
                <!-- The marker is written last, so an interrupted generation is done again. -->
                <uptodate property="codecs.current" targetfile="${sbe.output}.done">
                  <srcfiles dir="${sbe.schemas}" includes="*.xml"/>
                  <srcfiles dir="${project.basedir}" includes="pom.xml"/>
                  <srcfiles dir="${tallystick.parent}" includes="pom.xml"/>
                </uptodate>
                <sequential unless:set="codecs.current">
                  <!-- Only C and C# need the underscore that ends some field names. -->
                  <copy todir="${sbe.input}" overwrite="true" encoding="UTF-8">
                    <fileset dir="${sbe.schemas}" includes="*.xml"/>
                    <filterchain>
                      <replacestring from='_" id=' to='" id='/>
                    </filterchain>
                  </copy>
                  <delete dir="${sbe.output}" quiet="true"/>
                  <mkdir dir="${sbe.output}"/>
                  <sbe-tool>
                    <sysproperty key="sbe.output.dir" value="${sbe.output}"/>
                    <sysproperty key="sbe.target.language" value="Java"/>
                    <sysproperty key="sbe.java.generate.interfaces" value="true"/>
                    <arg file="${sbe.input}/snapshot.xml"/>
                  </sbe-tool>
                  <delete dir="${sbe.cpp.output}" quiet="true"/>
                  <sbe-tool>
                    <sysproperty key="sbe.output.dir" value="${sbe.cpp.output}"/>
                    <sysproperty key="sbe.target.language" value="Cpp"/>
                    <sysproperty key="sbe.keyword.append.token" value="_"/>
                    <sysproperty key="sbe.decode.unknown.enum.values" value="true"/>
                  </sbe-tool>
                  <!-- An encoder states the oldest version that has its block, so that older releases read it. Whoever appends tagged terms states version 2. -->
                  <replace dir="${sbe.output}" token="SCHEMA_VERSION = 6;" value="SCHEMA_VERSION = 1;"/>
                  <replace dir="${sbe.output}" token="SCHEMA_VERSION = 5;" value="SCHEMA_VERSION = 1;"/>
                  <replace dir="${sbe.output}" token="SCHEMA_VERSION = 4;" value="SCHEMA_VERSION = 1;"/>
                  <replace dir="${sbe.output}" token="SCHEMA_VERSION = 1;" value="SCHEMA_VERSION = 0;">
                    <not>
                      <filename regex="[/\\](${sbe.version1.messages})(En|De)coder.java"/>
                    </not>
                  </replace>
                  <!-- Each enum gains decode, a copy of get that accepts unknown values, and all decoders but those of snapshots use it.
                       SBE's own option would add a constant to every enum, which breaks exhaustive switches and loops over values(). -->
                  <replaceregexp flags="s" match="(    public static \w+ )get(\(final \w+ value\).*?)throw [^;]*;(\s*\})" replace="\0${line.separator}${line.separator}    /** As get, but a value of a later release is NULL_VAL. */${line.separator}\1decode\2return NULL_VAL;\3">
                    <fileset dir="${sbe.output}" excludes="**/*coder.java"/>
                  </replaceregexp>
                  <replaceregexp flags="g" match="(return [\w.]*[A-Z]\w+)\.get\(" replace="\1.decode(">
                    <fileset dir="${sbe.output}" includes="**/*Decoder.java" excludes="**/snapshot/*"/>
                  </replaceregexp>
                  <touch file="${sbe.output}.done"/>
                </sequential>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-generated-codecs</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>add-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${sbe.output}</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
