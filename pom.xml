<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.crdt4j</groupId>
  <artifactId>crdt4j-parent</artifactId>
  <version>0.3.0-SNAPSHOT</version>
  <packaging>pom</packaging>

  <name>crdt4j</name>
  <description>Conflict-free replicated data types for Java: state-based with deltas, and operation-based.</description>
  <url>${owner.url}</url>
  <inceptionYear>2026</inceptionYear>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
      <distribution>repo</distribution>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>${owner.name}</name>
      <email>${owner.email}</email>
    </developer>
  </developers>

  <modules>
    <module>tools/crdt4j-bom</module>
    <module>crdt-core</module>
    <module>checks/format</module>
    <module>tools/crdt-testkit</module>
    <module>crdt-net</module>
    <module>integrations/crdt-yjs</module>
    <module>integrations/crdt4j-spring-boot-starter</module>
    <module>integrations/crdt-kafka</module>
    <module>tools/crdt-inspector</module>
    <module>examples</module>
    <module>checks/released</module>
    <module>benchmarks</module>
  </modules>

  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${owner.repository}</connection>
    <developerConnection>scm:git:${owner.repository}</developerConnection>
    <url>${owner.url}</url>
  </scm>

  <properties>
    <!-- What only the owner knows. A release needs all of it; "mvn -Prelease validate" lists what is missing. -->
    <!-- The project's page. -->
    <owner.url/>
    <!-- The address that git clones. -->
    <owner.repository/>
    <!-- The developer, or the team. -->
    <owner.name/>
    <owner.email/>
    <!-- The id of the GnuPG key that signs. -->
    <gpg.keyname/>

    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- A fixed time in the archives: the same sources give the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <!-- How often tests repeat what is random, see org.crdt4j.house.Scale. -->
    <crdt4j.scale>1</crdt4j.scale>

    <!-- The compiler checks Javadoc comments in every build; -Dmaven.javadoc.skip=false also makes the jars. -->
    <doclint>all/protected,-missing</doclint>
    <!-- Packages whose comments are not checked: none of these is exported. A module of the library names its own. -->
    <doclint.packages>-org.crdt4j.*</doclint.packages>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.javadoc.failOnWarnings>true</maven.javadoc.failOnWarnings>

    <!-- Filled by the profiles "coverage" and "thorough". -->
    <coverage.argLine/>
    <!-- Most test classes are over before the second compiler pays: it doubles their processor time. -->
    <tests.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1</tests.jvm>
    <!-- Tests of nodes wait for each other most of the time, so their modules run more at once. -->
    <tests.processes>2</tests.processes>

    <hash4j.version>0.31.0</hash4j.version>
    <kafka.version>4.4.0</kafka.version>
    <kryo.version>5.6.2</kryo.version>
    <micrometer.version>1.17.2</micrometer.version>
    <jackson.version>2.22.4</jackson.version>
    <jspecify.version>1.0.1</jspecify.version>
    <junit.version>5.14.4</junit.version>
    <!-- Pinned: the version that was checked with JUnit platform 1.14. Do not raise it, neither by hand nor by a bot. -->
    <jqwik.version>1.9.3</jqwik.version>
    <archunit.version>1.5.0</archunit.version>
    <slf4j.version>2.0.18</slf4j.version>
    <jmh.version>1.37</jmh.version>
    <jcstress.version>0.16</jcstress.version>
    <jazzer.version>0.30.0</jazzer.version>
    <fastcsv.version>4.1.0</fastcsv.version>
    <java-websocket.version>1.6.0</java-websocket.version>
    <jline.version>3.30.6</jline.version>

    <!-- The newest pair that runs on JDK 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.12.15</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <build-helper-maven-plugin.version>3.6.2</build-helper-maven-plugin.version>
    <central-publishing-maven-plugin.version>0.12.0</central-publishing-maven-plugin.version>
    <exec-maven-plugin.version>3.6.4</exec-maven-plugin.version>
    <!-- The newest one that runs on Maven 3.8. -->
    <flatten-maven-plugin.version>1.8.0</flatten-maven-plugin.version>
    <jacoco-maven-plugin.version>0.8.15</jacoco-maven-plugin.version>
    <maven-clean-plugin.version>3.5.0</maven-clean-plugin.version>
    <maven-compiler-plugin.version>3.16.0</maven-compiler-plugin.version>
    <maven-deploy-plugin.version>3.1.4</maven-deploy-plugin.version>
    <maven-enforcer-plugin.version>3.7.0</maven-enforcer-plugin.version>
    <maven-gpg-plugin.version>3.2.8</maven-gpg-plugin.version>
    <maven-install-plugin.version>3.1.4</maven-install-plugin.version>
    <maven-jar-plugin.version>3.5.1</maven-jar-plugin.version>
    <maven-javadoc-plugin.version>3.12.0</maven-javadoc-plugin.version>
    <maven-resources-plugin.version>3.5.0</maven-resources-plugin.version>
    <maven-shade-plugin.version>3.6.2</maven-shade-plugin.version>
    <maven-site-plugin.version>3.21.0</maven-site-plugin.version>
    <maven-source-plugin.version>3.4.0</maven-source-plugin.version>
    <maven-surefire-plugin.version>3.6.1</maven-surefire-plugin.version>
    <maven-toolchains-plugin.version>3.3.0</maven-toolchains-plugin.version>
    <pitest-maven.version>1.30.0</pitest-maven.version>
    <pitest-junit5-plugin.version>1.2.3</pitest-junit5-plugin.version>
    <spotless-maven-plugin.version>3.11.0</spotless-maven-plugin.version>

    <!--
      requires-automatic: Kryo is an automatic module. processing: annotations that no processor claims are normal.
      The profile below leaves out a lint that JDK 17 does not know.
    -->
    <lint>-Xlint:all,-requires-automatic,-requires-transitive-automatic,-processing</lint>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-net</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-inspector</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-yjs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.crdt4j</groupId>
        <artifactId>crdt-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka_2.13</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <!-- Of a library of which the broker uses only what needs none of these. -->
          <exclusion>
            <groupId>commons-logging</groupId>
            <artifactId>commons-logging</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-beanutils</groupId>
            <artifactId>commons-beanutils</artifactId>
          </exclusion>
          <exclusion>
            <groupId>commons-digester</groupId>
            <artifactId>commons-digester</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>com.dynatrace.hash4j</groupId>
        <artifactId>hash4j</artifactId>
        <version>${hash4j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.esotericsoftware.kryo</groupId>
        <artifactId>kryo5</artifactId>
        <version>${kryo.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-databind</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <dependency>
        <groupId>net.jqwik</groupId>
        <artifactId>jqwik</artifactId>
        <version>${jqwik.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <!-- Silences ArchUnit, which logs through SLF4J. -->
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-nop</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <!-- Reads and writes the examples' files: RFC 4180 with line numbers in errors, no dependencies of its own. -->
      <dependency>
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>${fastcsv.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/src/main/resources</directory>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${maven-clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${maven-deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>${maven-install-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>${maven-site-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${maven-resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler-plugin.version}</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>${lint}</arg>
              <arg>-Xdoclint:${doclint}</arg>
              <arg>-Xdoclint/package:${doclint.packages}</arg>
              <arg>-Werror</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
              <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
              <arg>-Xplugin:ErrorProne -Xep:ReferenceEquality:OFF -XepDisableWarningsInGeneratedCode -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=true</arg>
            </compilerArgs>
            <annotationProcessorPaths>
              <path>
                <groupId>com.google.errorprone</groupId>
                <artifactId>error_prone_core</artifactId>
                <version>${errorprone.version}</version>
              </path>
              <path>
                <groupId>com.uber.nullaway</groupId>
                <artifactId>nullaway</artifactId>
                <version>${nullaway.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <!-- Tests are compiled and run on the class path: they share packages with the code they test. -->
                <useModulePath>false</useModulePath>
                <!-- Error Prone would take as long as compiling them: the profile "thorough" has it. -->
                <compilerArgs combine.self="override">
                  <arg>${lint}</arg>
                  <arg>-Werror</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <useModulePath>false</useModulePath>
            <argLine>${tests.jvm} @{coverage.argLine} -Dkryo.unsafe=false</argLine>
            <systemPropertyVariables>
              <crdt4j.scale>${crdt4j.scale}</crdt4j.scale>
            </systemPropertyVariables>
            <!-- Test classes run in several processes, each class in one. -->
            <forkCount>${tests.processes}</forkCount>
            <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
            <trimStackTrace>false</trimStackTrace>
            <properties>
              <!-- jqwik prints the seed of a failed property; it keeps no database, so that the tree stays clean. -->
              <configurationParameters>
                jqwik.database =
                jqwik.reporting.onlyfailures = true
              </configurationParameters>
            </properties>
          </configuration>
        </plugin>
        <!-- Published POMs say what their users need: no parent, no plugins, no dependencies of tests. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>${flatten-maven-plugin.version}</version>
          <configuration>
            <flattenMode>ossrh</flattenMode>
            <updatePomFile>true</updatePomFile>
            <outputDirectory>${project.build.directory}</outputDirectory>
            <flattenedPomFilename>published-pom.xml</flattenedPomFilename>
          </configuration>
          <executions>
            <execution>
              <id>published-pom</id>
              <phase>process-resources</phase>
              <goals>
                <goal>flatten</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>${maven-source-plugin.version}</version>
          <executions>
            <execution>
              <id>attach-sources</id>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>${maven-javadoc-plugin.version}</version>
          <configuration>
            <doclint>all,-missing</doclint>
            <quiet>true</quiet>
            <notimestamp>true</notimestamp>
            <detectOfflineLinks>false</detectOfflineLinks>
          </configuration>
          <executions>
            <execution>
              <id>attach-javadocs</id>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${maven-shade-plugin.version}</version>
          <configuration>
            <createDependencyReducedPom>false</createDependencyReducedPom>
            <filters>
              <filter>
                <artifact>*:*</artifact>
                <excludes>
                  <exclude>module-info.class</exclude>
                  <exclude>META-INF/versions/*/module-info.class</exclude>
                  <exclude>META-INF/MANIFEST.MF</exclude>
                  <exclude>META-INF/*.SF</exclude>
                  <exclude>META-INF/*.DSA</exclude>
                  <exclude>META-INF/*.RSA</exclude>
                </excludes>
              </filter>
            </filters>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>${maven-enforcer-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-toolchains-plugin</artifactId>
          <version>${maven-toolchains-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>${build-helper-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.jacoco</groupId>
          <artifactId>jacoco-maven-plugin</artifactId>
          <version>${jacoco-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.pitest</groupId>
          <artifactId>pitest-maven</artifactId>
          <version>${pitest-maven.version}</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless-maven-plugin.version}</version>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>enforce-build</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requirePluginVersions/>
              </rules>
            </configuration>
          </execution>
          <execution>
            <id>enforce-dependencies</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <dependencyConvergence/>
                <requireUpperBoundDeps/>
                <bannedDependencies>
                  <excludes>
                    <exclude>io.netty:*</exclude>
                    <exclude>commons-logging:*</exclude>
                    <exclude>log4j:*</exclude>
                  </excludes>
                </bannedDependencies>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!--
        What Maven Central takes: mvn -Prelease deploy. It makes target/central-publishing/central-bundle.zip, which the owner
        uploads at central.sonatype.com; -DskipUpload=false uploads it too.
      -->
      <id>release</id>
      <properties>
        <maven.javadoc.skip>false</maven.javadoc.skip>
        <skipUpload>true</skipUpload>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>what-only-the-owner-knows</id>
                <phase>validate</phase>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireReleaseVersion>
                      <message>The version is a snapshot: mvn versions:set -DnewVersion=...</message>
                    </requireReleaseVersion>
                    <requireProperty>
                      <property>owner.url</property>
                      <regex>https://.+</regex>
                      <regexMessage>owner.url is missing: the project's page, https://...</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>owner.repository</property>
                      <regex>.+</regex>
                      <regexMessage>owner.repository is missing: the address that git clones</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>owner.name</property>
                      <regex>.+</regex>
                      <regexMessage>owner.name is missing: the developer, or the team</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>owner.email</property>
                      <regex>.+@.+</regex>
                      <regexMessage>owner.email is missing: where to reach them</regexMessage>
                    </requireProperty>
                    <requireProperty>
                      <property>gpg.keyname</property>
                      <regex>.+</regex>
                      <regexMessage>gpg.keyname is missing: the id of the GnuPG key that signs</regexMessage>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${maven-gpg-plugin.version}</version>
            <executions>
              <execution>
                <id>sign</id>
                <phase>verify</phase>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.sonatype.central</groupId>
            <artifactId>central-publishing-maven-plugin</artifactId>
            <version>${central-publishing-maven-plugin.version}</version>
            <extensions>true</extensions>
            <configuration>
              <publishingServerId>central</publishingServerId>
              <skipUpload>${skipUpload}</skipUpload>
              <excludeArtifacts>
                <excludeArtifact>crdt4j-parent</excludeArtifact>
                <excludeArtifact>crdt4j-format</excludeArtifact>
                <excludeArtifact>crdt4j-examples</excludeArtifact>
                <excludeArtifact>crdt4j-benchmarks</excludeArtifact>
                <excludeArtifact>crdt4j-released</excludeArtifact>
                <excludeArtifact>crdt4j-stress</excludeArtifact>
              </excludeArtifacts>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!--
        What takes too long for each build: twenty times as many histories, schedules, mutants and kills, sets of ten million elements,
        the module "stress", and all tests once more on a second JDK.
      -->
      <id>thorough</id>
      <modules>
        <module>checks/stress</module>
      </modules>
      <properties>
        <crdt4j.scale>20</crdt4j.scale>
        <coverage.argLine>-Xmx6g</coverage.argLine>
        <tests.jvm>-XX:+UseSerialGC</tests.jvm>
        <!-- "none" leaves the second run out. -->
        <secondJdk>25</secondJdk>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <executions>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <!-- NullAway is off: tests pass null on purpose. -->
                  <compilerArgs combine.self="override">
                    <arg>${lint}</arg>
                    <arg>-Werror</arg>
                    <arg>-XDcompilePolicy=simple</arg>
                    <arg>--should-stop=ifError=FLOW</arg>
                    <arg>-Xplugin:ErrorProne -Xep:ReferenceEquality:OFF -XepDisableWarningsInGeneratedCode -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-toolchains-plugin</artifactId>
            <executions>
              <!-- Looks where JDKs usually are (JAVA*_HOME, package and version managers) and lists them in a file. -->
              <execution>
                <id>list-jdks</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>generate-jdk-toolchains-xml</goal>
                </goals>
                <configuration>
                  <file>${project.build.directory}/jdks.xml</file>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <executions>
              <!-- select-jdk-toolchain would fail where there is no such JDK, and would change the compiler's JDK too. -->
              <execution>
                <id>find-second-jdk</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>bsh-property</goal>
                </goals>
                <configuration>
                  <source><![CDATA[
                    wanted = project.getProperties().getProperty("secondJdk");
                    if (session.getUserProperties().containsKey("secondJdk")) {
                        wanted = session.getUserProperties().getProperty("secondJdk");
                    }
                    home = null;
                    jdks = new String(
                            new java.io.FileInputStream(project.getBuild().getDirectory() + "/jdks.xml").readAllBytes(),
                            "UTF-8");
                    candidates = jdks.split("<toolchain>");
                    for (i = 1; i < candidates.length && home == null; i++) {
                        at = candidates[i].indexOf("<version>" + wanted);
                        start = candidates[i].indexOf("<jdkHome>");
                        if (at >= 0 && start >= 0 && !Character.isDigit(
                                candidates[i].charAt(at + "<version>".length() + wanted.length()))) {
                            home = candidates[i].substring(
                                    start + "<jdkHome>".length(), candidates[i].indexOf("</jdkHome>"));
                        }
                    }
                    running = System.getProperty("java.specification.version");
                    hasTests = new java.io.File(project.getBuild().getTestOutputDirectory()).isDirectory();
                    secondJdk.skip = String.valueOf(!hasTests || home == null || wanted.equals(running));
                    secondJdk.java = home == null ? "" : home + "/bin/java";
                    if (hasTests && (wanted.equals(running) || wanted.equals("none"))) {
                        log.info("Tests run once, on JDK " + running + ".");
                    } else if (hasTests && home == null) {
                        log.warn("Tests run on JDK " + running + " only: found no JDK " + wanted
                                + ". Install one, or let JAVA" + wanted + "_HOME point at one.");
                    } else if (hasTests) {
                        log.info("Tests run twice: on JDK " + running + ", then on JDK " + wanted + " in " + home + ".");
                    }
                  ]]></source>
                  <properties>
                    <property>secondJdk.skip</property>
                    <property>secondJdk.java</property>
                  </properties>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <!-- Its two properties come from find-second-jdk above. -->
              <execution>
                <id>second-jdk</id>
                <phase>test</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <skip>${secondJdk.skip}</skip>
                  <jvm>${secondJdk.java}</jvm>
                  <reportsDirectory>${project.build.directory}/surefire-reports-second-jdk</reportsDirectory>
                  <!-- A seed gives the same history on every JDK, so a few show whether the JDK makes a difference. -->
                  <systemPropertyVariables>
                    <crdt4j.scale>1</crdt4j.scale>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!--
        Mutants of causality and of the types, each against the tests of these packages and of their bytes:
        mvn -Pmutation -pl crdt-core test-compile pitest:mutationCoverage
        -Dmutated='org.crdt4j.flag.*' looks at one package, -Dagainst='...' names other tests than its own. A mutant that 100
        histories do not show is hardly ever shown by 1,000; and nobody reads the shortest counterexample of a mutant.
      -->
      <id>mutation</id>
      <properties>
        <mutated>org.crdt4j.causality.*,org.crdt4j.internal.*,org.crdt4j.crdt.*,org.crdt4j.counter.*,org.crdt4j.document.*,org.crdt4j.flag.*,org.crdt4j.log.*,org.crdt4j.map.*,org.crdt4j.register.*,org.crdt4j.set.*,org.crdt4j.sketch.*</mutated>
        <against>${mutated}</against>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <version>${pitest-maven.version}</version>
            <configuration>
              <targetClasses>${mutated}</targetClasses>
              <targetTests>${against},org.crdt4j.codec.GoldenBytesTest,org.crdt4j.codec.RoundTripTest</targetTests>
              <jvmArgs>
                <value>-Djqwik.tries.default=100</value>
                <value>-Djqwik.shrinking.default=OFF</value>
                <value>-Djqwik.database=</value>
                <value>-Djqwik.reporting.onlyfailures=true</value>
                <value>-Dkryo.unsafe=false</value>
              </jvmArgs>
              <threads>2</threads>
              <timestampedReports>false</timestampedReports>
              <outputFormats>
                <param>HTML</param>
                <param>CSV</param>
              </outputFormats>
            </configuration>
            <dependencies>
              <dependency>
                <groupId>org.pitest</groupId>
                <artifactId>pitest-junit5-plugin</artifactId>
                <version>${pitest-junit5-plugin.version}</version>
              </dependency>
            </dependencies>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>coverage-agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>coverage.argLine</propertyName>
                </configuration>
              </execution>
              <execution>
                <id>coverage-report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!--
        this-escape asks about subclasses in other packages; the types are final, the rest is reviewed. Javadoc warns
        of more with every JDK: those of JDK 17 fail the build, the others are only printed.
      -->
      <id>lint-of-newer-jdks</id>
      <activation>
        <jdk>[21,)</jdk>
      </activation>
      <properties>
        <lint>-Xlint:all,-requires-automatic,-requires-transitive-automatic,-processing,-this-escape</lint>
        <maven.javadoc.failOnWarnings>false</maven.javadoc.failOnWarnings>
      </properties>
    </profile>
  </profiles>
</project>
