// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Empties the table that all empty maps share, before each test of a mutant. PIT tries many mutants in one JVM. If one of them wrote into
 * that table, the tests would fail for all later ones, which would count as killed. Only the profile {@code mutation} registers this class.
 */
public final class EmptyTableRepair implements TestExecutionListener {

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        DotTable<Object, DotSet> fresh = DotTable.ofAll(List.of(), List.<DotSet>of(), false);
        try {
            for (Field field : DotTable.class.getDeclaredFields()) {
                if (!Modifier.isFinal(field.getModifiers())) {
                    field.setAccessible(true);
                    field.set(DotTable.none(), field.get(fresh));
                }
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
