// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.register.MaxRegister;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The law finds costs that grow, and accepts amortised ones. A register stands for an object whose size is its value. */
@Tag("thresholds")
class CostLawsTest {

    /* keeps the compiler from removing an allocation */
    private final AtomicReference<byte[]> copy = new AtomicReference<>();

    private CostLaws<MaxRegister<Integer>> copyingEvery(int changes) {
        return CostLaws.of(MaxRegister.<Integer>type(), (register, n) -> {
            register.assign(n);
            boolean isMeasured = n >= 8_000 || (n >= 500 && n < 1_000);
            if (isMeasured && n % changes == 0) {
                copy.set(new byte[Integer.BYTES * n]);
            }
        });
    }

    private static String findings(CostLaws<?> laws) {
        LawViolation violation = assertThrows(LawViolation.class, laws::check);
        assertEquals("Costs", violation.law());
        return String.valueOf(violation.getMessage());
    }

    @Test
    void copyOfOneReferencePerElement_isFoundAtTheWriter() {
        String findings = findings(copyingEvery(1));
        assertTrue(findings.contains("alone, add, plain: "), findings);
        assertTrue(findings.contains("alone, add, in a transaction: "), findings);
        assertFalse(findings.contains("at the receiver"), findings);
    }

    @Test
    void copyInEveryThirdChange_isFound() {
        String findings = findings(copyingEvery(3));
        assertTrue(findings.contains("alone, add, plain: "), findings);
    }

    @Test
    void rareCopy_isAmortised() {
        copyingEvery(16).check();
    }

    @Test
    void queryThatCopies_isFound() {
        String findings = findings(CostLaws.of(MaxRegister.<Integer>type(), MaxRegister::assign)
                .query(
                        "all",
                        register -> copy.set(
                                new byte[Integer.BYTES * register.value().orElseThrow()])));
        assertTrue(findings.contains("alone, add, then all: "), findings);
        assertFalse(findings.contains("plain"), findings);
    }

    @Test
    void messageThatGrows_isFound() {
        String findings = findings(CostLaws.ofHandle(
                MaxRegister.<String>type(),
                ReplicaObjects::<String>maxRegister,
                (register, n) -> register.assign("x".repeat(n / 100) + n)));
        assertTrue(findings.contains("through its handle, add, at the receiver: "), findings);
    }

    @Test
    void twoChangesOfOneName_areRefused() {
        CostLaws<MaxRegister<Integer>> laws = copyingEvery(1).change("assign", MaxRegister::assign);
        assertThrows(IllegalArgumentException.class, () -> laws.change("assign", MaxRegister::assign));
        assertThrows(IllegalArgumentException.class, () -> laws.change("add", MaxRegister::assign));
    }
}
