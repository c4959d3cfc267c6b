// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.crdt4j.yjs.endpoint.YEditors;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Connects the editors with the beans that are their hooks. It gets these beans after all others, so that they can inject the editors. */
final class EditorHooks implements SmartInitializingSingleton, DisposableBean {

    private record Beans(
            List<EditorFirstContent> firstContent,
            List<EditorChanges> changes,
            List<EditorConnections> connections,
            List<EditorMessages> messages) {}

    private final ListableBeanFactory factory;

    /* A change from before a restart is reported while the application starts, and that call waits for this. */
    private final CompletableFuture<Beans> beans = new CompletableFuture<>();

    EditorHooks(ListableBeanFactory factory) {
        this.factory = factory;
    }

    /** Sets the hooks for which the application has beans. */
    YEditors.Builder addTo(YEditors.Builder editors) {
        if (count(EditorFirstContent.class) > 1) {
            throw new IllegalStateException(
                    "there are several EditorFirstContent beans, but a document has one first content");
        } else if (count(EditorFirstContent.class) == 1) {
            editors.firstContent(
                    (name, draft) -> beans.join().firstContent.get(0).write(name, draft));
        }
        if (count(EditorChanges.class) > 0) {
            editors.onChanged(document -> beans.join().changes.forEach(bean -> bean.changed(document)));
        }
        if (count(EditorConnections.class) > 0) {
            editors.onConnect(editor -> tell(beans.join().connections, bean -> bean.connected(editor)));
            editors.onDisconnect(editor -> tell(beans.join().connections, bean -> bean.disconnected(editor)));
        }
        if (count(EditorMessages.class) > 0) {
            editors.onStateless(message -> tell(beans.join().messages, bean -> bean.stateless(message)));
            editors.onCustomMessage(message -> tell(beans.join().messages, bean -> bean.custom(message)));
        }
        return editors;
    }

    /* These calls are never repeated, so a bean that throws must not keep them from the others. */
    private static <T> void tell(List<T> listeners, Consumer<T> call) {
        for (T listener : listeners) {
            try {
                call.accept(listener);
            } catch (RuntimeException failure) {
                System.getLogger("org.crdt4j.yjs")
                        .log(Level.ERROR, "the hook " + listener.getClass().getName() + " failed", failure);
            }
        }
    }

    private int count(Class<?> type) {
        return factory.getBeanNamesForType(type, true, false).length;
    }

    private <T> List<T> all(Class<T> type) {
        return factory.getBeanProvider(type).orderedStream().toList();
    }

    @Override
    public void afterSingletonsInstantiated() {
        beans.complete(new Beans(
                all(EditorFirstContent.class),
                all(EditorChanges.class),
                all(EditorConnections.class),
                all(EditorMessages.class)));
    }

    @Override
    public void destroy() {
        beans.completeExceptionally(new IllegalStateException("the application has not started"));
    }
}
