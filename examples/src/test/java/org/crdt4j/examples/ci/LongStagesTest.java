// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real {@code .ci/long} in a project of two modules, with a stand-in for Maven. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
final class LongStagesTest {

    private static final Path SCRIPTS = Path.of("..", ".ci");

    /* It notes each run of tests, and writes its report. The file "outcome-STAGE-MODULE" plants a fault. */
    private static final String MAVEN = """
            #!/usr/bin/env bash
            for argument; do
                case $argument in
                -Dsurefire.reportNameSuffix=*) suffix=${argument#*=} stage=${suffix%-*} ;;
                -Dtests.module=*) module=${argument#*=} ;;
                -Dcrdt4j.firstSeed=*) echo "${argument#*=}" >>../seeds ;;
                esac
            done
            [[ $module ]] || exit 0
            echo "$stage $module" >>../calls
            outcome=$(cat "../outcome-$stage-$module" 2>/dev/null)
            [[ $outcome != nothing ]] || exit 0
            mkdir -p "$module/target/surefire-reports"
            report=$module/target/surefire-reports/TEST-SumTest-$suffix.xml
            printf '%s\\n' '<testsuite name="shop.SumTest" time="1">' \\
                "  <testcase name=\\"adds(int)[2]\\" classname=\\"shop.SumTest($suffix)\\" time=\\"1\\">" "    $outcome" >"$report"
            [[ $outcome != '<failure'* ]]
            """;

    @TempDir
    Path folder;

    private Path project;
    private String output = "";

    @BeforeEach
    void createProject() throws Exception {
        project = folder.resolve("project");
        for (String script : List.of("long", "stages.sh", "modules.sh", "parts.sh")) {
            write("project/.ci/" + script, Files.readString(SCRIPTS.resolve(script)));
        }
        for (String installer : List.of("postgres", "nginx", "npm")) {
            write("project/.ci/" + installer, "#!/bin/sh\n");
        }
        write("bin/mvn", MAVEN);
        write("project/.gitignore", Files.readString(Path.of("..", ".gitignore")));
        addModule("crdt-a", "simulation");
        addModule("crdt-b", "slow");
        assertEquals(0, run("git init --quiet && git add --all"), output);
    }

    @Test
    void failure_letsTheOtherPartsRun_andOnlyItIsRepeated() throws Exception {
        write("outcome-search-crdt-a", "<failure message=\"wrong sum\">");

        assertEquals(1, run(".ci/long search full"), output);
        assertEquals(List.of("search crdt-a", "full crdt-a", "full crdt-b"), takeCalls());
        assertRow("search", "crdt-a", "FAILED");
        assertRow("full", "crdt-b", "passed");
        String seed = Files.readString(folder.resolve("seeds")).strip();
        String command = "mvn test -pl crdt-a -am -Dtests.module=crdt-a -Pfull -Dcrdt4j.firstSeed=" + seed;
        assertTrue(output.contains(command + " '-Dtest=SumTest#adds'"), output);

        Files.delete(folder.resolve("outcome-search-crdt-a"));
        assertEquals(0, run(".ci/long search full"), output);
        assertEquals(List.of("search crdt-a"), takeCalls());
        assertEquals(List.of(seed, seed), Files.readAllLines(folder.resolve("seeds")));
        assertRow("full", "crdt-b", "passed earlier");
    }

    @Test
    void passedPart_runsAgain_afterAnEditOrOnRequest() throws Exception {
        assertEquals(0, run(".ci/long full crdt-b && .ci/long full crdt-b"), output);
        assertEquals(List.of("full crdt-b"), takeCalls());

        write("project/crdt-a/src/main/java/Uncommitted.java", "class Uncommitted {}");
        assertEquals(0, run(".ci/long full crdt-b"), output);
        assertEquals(List.of("full crdt-b"), takeCalls());

        assertEquals(0, run(".ci/long --again full crdt-b"), output);
        assertEquals(List.of("full crdt-b"), takeCalls());
    }

    @Test
    void missingProgram_failsOnlyItsOwnPart() throws Exception {
        write("outcome-full-crdt-a", "<skipped message=\"nginx was NOT tested\"/>");

        assertEquals(1, run(".ci/long full"), output);
        assertRow("full", "crdt-a", "FAILED");
        assertRow("full", "crdt-b", "passed");
    }

    @Test
    void partThatRunsNoTest_fails() throws Exception {
        write("outcome-full-crdt-b", "nothing");

        assertEquals(1, run(".ci/long full"), output);
        assertRow("full", "crdt-a", "passed");
        assertRow("full", "crdt-b", "FAILED");
    }

    @Test
    void newModule_joinsTheStagesOfItsTags() throws Exception {
        addModule("crdt-c", "scale-7");

        assertEquals(0, run(".ci/long --list crdt-c"), output);
        assertEquals(List.of("full crdt-c", "larger crdt-c"), output.lines().toList());
    }

    @Test
    void unknownName_isRefused_beforeAnythingRuns() throws Exception {
        assertEquals(2, run(".ci/long full crdt-z"), output);
        assertFalse(Files.exists(folder.resolve("calls")));
    }

    @Test
    void stages_nameNoTestClass() throws IOException {
        String script = Files.readString(SCRIPTS.resolve("long"));

        assertFalse(Pattern.compile("-Dtest=|[\\w*]Test\\b").matcher(script).find());
    }

    private void addModule(String name, String tag) throws IOException {
        write("project/" + name + "/pom.xml", "<project>\n  <artifactId>" + name + "</artifactId>\n</project>\n");
        write("project/" + name + "/src/test/java/SumTest.java", "@Tag(\"" + tag + "\")\n");
    }

    private void write(String name, String content) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        assertTrue(Files.writeString(file, content).toFile().setExecutable(true));
    }

    private int run(String command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-c", command).directory(project.toFile());
        builder.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
        Process process = builder.redirectErrorStream(true).start();
        output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return process.waitFor();
    }

    private List<String> takeCalls() throws IOException {
        List<String> calls = Files.readAllLines(folder.resolve("calls"));
        Files.delete(folder.resolve("calls"));
        return calls;
    }

    private void assertRow(String stage, String part, String result) {
        assertTrue(
                output.lines().anyMatch(it -> it.matches(" +" + stage + " +" + part + " +\\d+:\\d\\d +" + result)),
                output);
    }
}
