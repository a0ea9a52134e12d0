<?xml version="1.0" encoding="UTF-8"?>
<ruleset name="Tallystick" xmlns="http://pmd.sourceforge.net/ruleset/2.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://pmd.sourceforge.net/ruleset/2.0.0 https://pmd.sourceforge.io/ruleset_2_0_0.xsd">
  <description>PMD's quickstart rules, less those that contradict the style of this code.</description>

  <!-- The profile lint fills in the files of each module that lint-exempt.txt does not name. -->
  <exclude-pattern>.*</exclude-pattern>
  <include-pattern>.*/java/(NEW_FILES)</include-pattern>

  <rule ref="rulesets/java/quickstart.xml">
    <!-- Threads hand over state without locks, and volatile is how they do it. -->
    <exclude name="AvoidUsingVolatile"/>
    <!-- Agrona's collections avoid boxing only through their own types. -->
    <exclude name="LooseCoupling"/>
    <!-- Connections and agents have one owner, who closes them. The rule reports everyone who borrows one. -->
    <exclude name="CloseResource"/>
    <!-- Listeners have an empty default method for each message. -->
    <exclude name="UncommentedEmptyMethodBody"/>
    <!-- "literal".equals(value) hides a null that should fail at once. -->
    <exclude name="LiteralsFirstInComparisons"/>
    <!-- Nothing is logged for each order, and the rule takes any method named warn for a logger. -->
    <exclude name="GuardLogStatement"/>
    <!-- Encoders and formatters keep one StringBuilder so that they allocate nothing. -->
    <exclude name="AvoidStringBufferField"/>
    <!-- Tests and defaults name the loopback address. -->
    <exclude name="AvoidUsingHardCodedIP"/>
    <!-- These two return below, with settings. -->
    <exclude name="AssignmentInOperand"/>
    <exclude name="EmptyCatchBlock"/>
  </rule>

  <rule ref="category/java/errorprone.xml/AssignmentInOperand">
    <properties>
      <!-- array[count++] and while ((length = read()) > 0) are the usual way to write these. -->
      <property name="allowIncrementDecrement" value="true"/>
      <property name="allowWhile" value="true"/>
    </properties>
  </rule>
  <rule ref="category/java/errorprone.xml/EmptyCatchBlock">
    <properties>
      <!-- The comment says why the exception does not matter. -->
      <property name="allowCommentedBlocks" value="true"/>
    </properties>
  </rule>
</ruleset>
