<?xml version="1.0" encoding="UTF-8"?>
<!-- A module of its own, so that it runs while crdt-core compiles, when a second core has nothing else to do. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.crdt4j</groupId>
    <artifactId>crdt4j-parent</artifactId>
    <version>0.8.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>crdt4j-format</artifactId>
  <packaging>pom</packaging>
  <name>crdt4j format</name>
  <description>Checks the format of the sources of all modules. Not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <configuration>
          <!-- Patterns cannot leave the base directory. Maven 3.9 warns that this parameter is read-only, and applies it. -->
          <baseDir>${maven.multiModuleProjectDirectory}</baseDir>
          <lineEndings>UNIX</lineEndings>
          <java>
            <includes>
              <include>*/src/*/java/**/*.java</include>
              <include>*/*/src/*/java/**/*.java</include>
              <include>*/*/src/*/module/*.java</include>
            </includes>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
            <licenseHeader>
              <content>// SPDX-License-Identifier: Apache-2.0</content>
            </licenseHeader>
          </java>
        </configuration>
        <executions>
          <execution>
            <id>check-format</id>
            <phase>verify</phase>
            <goals>
              <goal>check</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
