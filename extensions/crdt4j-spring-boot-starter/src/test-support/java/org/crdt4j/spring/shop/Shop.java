// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.shop;

import jakarta.servlet.Filter;
import java.util.List;
import javax.sql.DataSource;
import org.crdt4j.replica.Replica;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.preauth.RequestHeaderAuthenticationFilter;

/** A web application with all that the starter has. Its login is optional, so that the starter's own refusals show. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableWebSecurity
@Import(Rights.class)
class Shop {

    static class Tickets {

        @Cacheable("tickets")
        public Object ticket(String user) {
            return new Object();
        }
    }

    @Bean
    Tickets tickets() {
        return new Tickets();
    }

    @Bean
    DataSource database(@Value("${file}") String file) {
        return new DriverManagerDataSource("jdbc:sqlite:" + file + "?busy_timeout=120000");
    }

    /** The web server creates it before the other beans. */
    @Bean
    Filter early(Replica replica, ConfigurableListableBeanFactory beans) {
        replica.register("node before filter").assign(beans.containsSingleton("crdt4jNode"));
        return (request, response, chain) -> chain.doFilter(request, response);
    }

    /** Takes a bearer token as an OAuth 2 resource server does. */
    @Bean
    SecurityFilterChain login(HttpSecurity http) throws Exception {
        RequestHeaderAuthenticationFilter tokens = new RequestHeaderAuthenticationFilter();
        tokens.setPrincipalRequestHeader("Authorization");
        tokens.setExceptionIfHeaderMissing(false);
        tokens.setAuthenticationManager(attempt -> {
            if (!attempt.getName().equals("Bearer of-ann")) {
                throw new BadCredentialsException("unknown token");
            }
            return UsernamePasswordAuthenticationToken.authenticated("ann", "", List.of());
        });
        return http.addFilter(tokens).build();
    }
}
