<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.crdt4j</groupId>
    <artifactId>crdt4j-extensions</artifactId>
    <version>4.0.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>crdt4j-extension-checks</artifactId>
  <packaging>pom</packaging>
  <name>crdt4j checks of the extensions</name>
  <description>Lists the modules that the gate builds, and that a plain build leaves out. Not published.</description>

  <modules>
    <module>defaults</module>
    <module>portability</module>
    <module>processes</module>
    <module>released</module>
    <module>schedules</module>
    <module>shortages</module>
    <module>spring-jpa</module>
    <module>spring-modes</module>
    <module>../benchmarks</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>
</project>
