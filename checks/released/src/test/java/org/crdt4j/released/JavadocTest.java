// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Everything public has a summary, and the front pages of the Javadoc list each type in one group. */
class JavadocTest {
    private static final Set<String> WITH_OVERVIEW = Set.of("crdt-core", "crdt-net");
    private static final Pattern HEADING_OR_TYPE = Pattern.compile("<h2 id=\"(\\w+)\"|\\{@link ([\\w.]+) \\w+}");

    private static final List<String> WITHOUT_SUMMARY = new ArrayList<>();
    /* for each module, its public top-level types and whether they are internal */
    private static final Map<PublishedModule, Map<String, Boolean>> TYPES = new HashMap<>();

    @BeforeAll
    static void parse() throws IOException, URISyntaxException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            for (PublishedModule module : PublishedModule.all()) {
                if (module.isKotlin()) {
                    continue; // its own tests check its comments
                }
                var sources = files.getJavaFileObjectsFromPaths(module.exportedSources());
                JavacTask task = (JavacTask) compiler.getTask(null, files, null, List.of("-proc:none"), null, sources);
                DocTrees docs = DocTrees.instance(task);
                Map<String, Boolean> types = new TreeMap<>();
                for (CompilationUnitTree file : task.parse()) {
                    for (Tree declaration : file.getTypeDecls()) {
                        if (declaration instanceof ClassTree type && isVisible(type.getModifiers())) {
                            String name = file.getPackageName() + "." + type.getSimpleName();
                            types.put(name, has(type.getModifiers(), "InternalApi") || name.endsWith(".InternalApi"));
                            checkType(docs, new TreePath(new TreePath(file), type), name);
                        }
                    }
                }
                TYPES.put(module, types);
            }
        }
    }

    private static void checkType(DocTrees docs, TreePath path, String name) {
        checkSummary(docs, path, name);
        ClassTree type = (ClassTree) path.getLeaf();
        boolean isInterface = type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
        for (Tree member : type.getMembers()) {
            TreePath inner = new TreePath(path, member);
            if (member instanceof ClassTree nested && (isInterface || isVisible(nested.getModifiers()))) {
                checkType(docs, inner, name + "." + nested.getSimpleName());
            } else if (member instanceof VariableTree field && (isInterface || isVisible(field.getModifiers()))) {
                checkSummary(docs, inner, name + "#" + field.getName());
            } else if (member instanceof MethodTree method) {
                ModifiersTree modifiers = method.getModifiers();
                boolean isApi = isInterface ? !modifiers.getFlags().contains(Modifier.PRIVATE) : isVisible(modifiers);
                if (isApi && !has(modifiers, "Override")) {
                    checkSummary(docs, inner, name + "#" + method.getName());
                }
            }
        }
    }

    private static void checkSummary(DocTrees docs, TreePath path, String name) {
        DocCommentTree comment = docs.getDocCommentTree(path);
        if (comment == null || comment.getFullBody().isEmpty()) {
            WITHOUT_SUMMARY.add(name);
        }
    }

    private static boolean isVisible(ModifiersTree modifiers) {
        return modifiers.getFlags().contains(Modifier.PUBLIC)
                || modifiers.getFlags().contains(Modifier.PROTECTED);
    }

    private static boolean has(ModifiersTree modifiers, String annotation) {
        return modifiers.getAnnotations().stream()
                .map(AnnotationTree::getAnnotationType)
                .anyMatch(type -> type.toString().equals(annotation));
    }

    @Test
    void everythingPublic_hasASummary() {
        TYPES.forEach((module, types) -> assertFalse(types.isEmpty(), module + " has no public type"));
        assertEquals(List.of(), WITHOUT_SUMMARY);
    }

    @Test
    void eachType_isInOneGroupOfItsOverview_unlessItIsInternal() throws IOException {
        List<String> problems = new ArrayList<>();
        for (var module : TYPES.entrySet()) {
            if (WITH_OVERVIEW.contains(module.getKey().name())) {
                Path overview = module.getKey().sources().getFirst().resolveSibling("javadoc/overview.html");
                problems.addAll(problemsOf(overview, module.getValue()));
            }
        }
        assertEquals(List.of(), problems);
    }

    private static List<String> problemsOf(Path overview, Map<String, Boolean> types) throws IOException {
        List<String> problems = new ArrayList<>();
        Map<String, Boolean> unlisted = new TreeMap<>(types);
        String group = "";
        for (var match :
                HEADING_OR_TYPE.matcher(Files.readString(overview)).results().toList()) {
            if (match.group(1) != null) {
                group = match.group(1);
                continue;
            }
            Boolean isInternal = unlisted.remove(match.group(2));
            if (isInternal == null) {
                problems.add(match.group(2) + " is listed twice, or is not an exported type");
            } else if (group.isEmpty() || isInternal) {
                problems.add(match.group(2) + " is in no group, or is @InternalApi, which the Javadoc leaves out");
            }
        }
        unlisted.values().removeIf(isInternal -> isInternal);
        unlisted.keySet().forEach(type -> problems.add("add " + type + " to a group in " + overview));
        return problems;
    }
}
