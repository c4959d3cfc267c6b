<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>org.crdt4j</groupId>
    <artifactId>crdt4j-parent</artifactId>
    <version>4.0.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>crdt4j-systems</artifactId>
  <name>crdt4j over a simulated year</name>
  <description>Runs whole systems for a simulated year, and checks that their heap and their stored data stay bounded. Not published.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <jol.version>0.17</jol.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.crdt4j</groupId>
      <artifactId>crdt-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.crdt4j</groupId>
      <artifactId>crdt-net</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.crdt4j</groupId>
      <artifactId>crdt-core</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jol</groupId>
      <artifactId>jol-core</artifactId>
      <version>${jol.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- JOL can read atomic variables without the opened package, but throws an exception for each field. -->
          <argLine>${tests.jvm} ${tests.access} @{coverage.argLine} -Dkryo.unsafe=false --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
