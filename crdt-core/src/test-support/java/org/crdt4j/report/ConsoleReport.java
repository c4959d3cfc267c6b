// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.report;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints what a quiet build must still show: each failure with its causes and its seed, and what was not tested
 * because a program is missing. {@code META-INF/services} registers it in every module.
 */
public final class ConsoleReport implements TestExecutionListener {

    // Surefire redirects System.err to a file, but passes on the error stream of the process.
    private static final PrintStream CONSOLE =
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset());

    private final Map<TestIdentifier, String> reports = new ConcurrentHashMap<>();
    private final Set<String> untested = ConcurrentHashMap.newKeySet();

    /** Keeps what a test has printed, and the seed and the failing sample of a property of jqwik. */
    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        entry.getKeyValuePairs()
                .forEach((key, value) -> reports.merge(test, key + " = " + value + "\n", String::concat));
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        reason.lines().filter(line -> line.contains("NOT tested")).forEach(untested::add);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            CONSOLE.println("[ERROR] " + test.getDisplayName() + " failed: " + test.getUniqueId());
            CONSOLE.print(reports.getOrDefault(test, ""));
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(CONSOLE));
        } else {
            result.getThrowable().map(Throwable::getMessage).ifPresent(reason -> executionSkipped(test, reason));
        }
        reports.remove(test);
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        untested.forEach(reason -> CONSOLE.println("[WARNING] " + reason));
        untested.clear();
    }
}
