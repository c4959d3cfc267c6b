<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.crdt4j</groupId>
    <artifactId>crdt4j-extensions</artifactId>
    <version>4.0.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>

  <artifactId>crdt4j-bom</artifactId>
  <packaging>pom</packaging>
  <name>crdt4j BOM</name>
  <description>The versions of the crdt4j modules that belong together.</description>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-net</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-spaces</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-android</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-inspector</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-yjs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt4j-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-kotlin</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <!-- Only what stands here, not what the parent manages. -->
          <pomElements>
            <dependencyManagement>interpolate</dependencyManagement>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
