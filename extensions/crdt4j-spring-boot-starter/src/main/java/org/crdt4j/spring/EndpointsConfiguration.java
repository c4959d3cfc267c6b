// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring;

import java.security.Principal;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.servlet.SocketServlet;
import org.crdt4j.spaces.sync.UploadRule;
import org.crdt4j.spring.ThreadFailures.Part;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The WebSockets for clients of spaces and for editors. Neither starts without a bean that decides on access. */
@Configuration(proxyBeanMethods = false)
class EndpointsConfiguration {

    private static final String CLIENTS = "crdt4j.spaces.endpoint.path";
    private static final String EDITORS = "crdt4j.editors.path";
    private static final String YJS = "org.crdt4j.yjs.endpoint.YEditors";

    static final class HasClients implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return hasPath(context, CLIENTS);
        }
    }

    static final class HasEditors implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return hasPath(context, EDITORS);
        }
    }

    /*
     * Unlike ConditionalOnProperty, this accepts a placeholder that has no value yet during ahead-of-time processing. An empty path means
     * that there is no socket, except during that processing, since the path may then be set where the application runs. Without servlets no
     * path opens a socket, and each has always given the application the bean of the endpoint.
     */
    private static boolean hasPath(ConditionContext context, String property) {
        String path = Binder.get(context.getEnvironment())
                .bind(property, String.class)
                .orElse("false");
        return !path.equalsIgnoreCase("false")
                && (!path.isBlank()
                        || !hasServlets(context)
                        || SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING));
    }

    /* This test needs no class of Spring's web module, which the application may lack. */
    private static boolean hasServlets(ConditionContext context) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return beans != null && beans.getRegisteredScope("session") != null;
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HasClients.class)
    static class Clients {

        @Bean
        @ConditionalOnMissingBean
        SpaceEndpoint crdt4jSpaceEndpoint(
                ObjectProvider<Spaces> spaces,
                ObjectProvider<SpaceAccess> access,
                ObjectProvider<UserSpaces> lists,
                ObjectProvider<UploadRule<? super Principal>> uploadRules) {
            SpaceAccess rules =
                    required(access, CLIENTS + " needs a SpaceAccess bean, which says who may use which space");
            SpaceEndpoint.Builder<Principal> endpoint = SpaceEndpoint.builder(
                    required(spaces, CLIENTS + " needs crdt4j.spaces.enabled=true"), rules::authenticate, rules::of);
            lists.ifAvailable(list -> endpoint.spacesOf(list::of));
            uploadRules.orderedStream().forEach(endpoint::rule);
            return endpoint.build();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HasEditors.class)
    @ConditionalOnClass(name = YJS)
    static class Editors {

        @Bean
        static ReplicaCustomizer crdt4jDocumentType() {
            return replica -> replica.type(ReplicatedYDocument.type());
        }

        @Bean
        EditorHooks crdt4jEditorHooks(ListableBeanFactory beans) {
            return new EditorHooks(beans);
        }

        @Bean
        @ConditionalOnMissingBean
        YEditors crdt4jEditors(
                EditorHooks hooks,
                ObjectProvider<Spaces> spaces,
                ObjectProvider<Replica> replica,
                ObjectProvider<EditorAccess> access,
                CrdtProperties properties,
                ThreadFailures failures) {
            EditorAccess rules =
                    required(access, EDITORS + " needs an EditorAccess bean, which says who may open which document");
            Spaces open = spaces.getIfAvailable();
            YEditors.Builder builder = open != null
                    ? YEditors.builder(open)
                    : YEditors.builder(required(replica, EDITORS + " needs spaces or a replica"));
            if (properties.editors().keepDeleted()) {
                builder.keepDeleted();
            }
            builder.quietPeriod(
                    properties.editors().quietPeriod(), properties.editors().longestWait());
            YEditors editors = hooks.addTo(builder).access(rules::grant).build();
            failures.watch(Part.EDITORS, editors::threadFailure);
            return editors;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HasClients.class)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class ClientsServlet {

        @Bean
        ServletRegistrationBean<SocketServlet> crdt4jSpacesServlet(
                SpaceEndpoint endpoint, CrdtProperties properties, ThreadFailures failures) {
            CrdtProperties.Endpoint settings = properties.spaces().endpoint();
            SocketServlet servlet =
                    new SocketServlet(endpoint, settings.origins().toArray(String[]::new));
            failures.watch(Part.CLIENTS, servlet::threadFailure);
            return Servlets.of(servlet, CLIENTS, settings.path());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Conditional(HasEditors.class)
    @ConditionalOnClass(name = YJS)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static class EditorsServlet {

        @Bean
        ServletRegistrationBean<SocketServlet> crdt4jEditorsServlet(
                YEditors editors, CrdtProperties properties, ThreadFailures failures) {
            CrdtProperties.Editors settings = properties.editors();
            SocketServlet servlet =
                    new SocketServlet(editors, settings.origins().toArray(String[]::new));
            failures.watch(Part.EDITORS, editors::threadFailure); // they may be a bean of the application
            failures.watch(Part.EDITORS, servlet::threadFailure);
            return Servlets.of(servlet, EDITORS, settings.path());
        }
    }

    /** Loaded only if the application has servlets. */
    private static final class Servlets {

        static ServletRegistrationBean<SocketServlet> of(
                SocketServlet servlet, String property, @Nullable String path) {
            Placeholders.requireResolved(property, String.valueOf(path));
            if (path == null || !(path.isBlank() || isPath(path))) {
                throw new IllegalArgumentException(property + " must be a path such as /shared, not '" + path + "'");
            }
            ServletRegistrationBean<SocketServlet> registration = new ServletRegistrationBean<>(servlet, path + "/*");
            registration.setName(property);
            registration.setLoadOnStartup(1);
            registration.setEnabled(!path.isBlank()); // it can be empty only after ahead-of-time processing
            return registration;
        }

        private static boolean isPath(String text) {
            return text.startsWith("/") && !text.endsWith("/") && !text.contains("*");
        }
    }

    @Bean
    @Conditional(HasEditors.class)
    @ConditionalOnMissingClass(YJS)
    SmartInitializingSingleton crdt4jEditorsWithoutYjs() {
        throw new IllegalStateException(EDITORS + " needs the dependency org.crdt4j:crdt-yjs");
    }

    /* Spring Boot 3 does not take a parameter with the annotation of JSpecify for an optional one. */
    private static <T> T required(ObjectProvider<T> provider, String complaint) {
        T bean = provider.getIfAvailable();
        if (bean == null) {
            throw new IllegalStateException(complaint);
        }
        return bean;
    }
}
