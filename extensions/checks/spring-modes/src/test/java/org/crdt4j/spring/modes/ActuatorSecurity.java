// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.modes;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** Protects the actuator as the manual does, and leaves the shop open. Each user has the name as the password. */
@Configuration(proxyBeanMethods = false)
class ActuatorSecurity {

    // snippet: spring-endpoint-security
    @Bean
    @Order(1)
    SecurityFilterChain clusterOperators(HttpSecurity http) throws Exception {
        return http.securityMatcher("/actuator/crdt4j/**")
                .authorizeHttpRequests(requests -> requests.anyRequest().hasRole("OPERATOR"))
                .httpBasic(Customizer.withDefaults())
                .csrf(csrf -> csrf.disable()) // the operations accept only JSON
                .build();
    }
    // end

    @Bean
    SecurityFilterChain customers(HttpSecurity http) throws Exception {
        return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .csrf(csrf -> csrf.disable())
                .build();
    }

    @Bean
    UserDetailsService users() {
        return new InMemoryUserDetailsManager(
                User.withUsername("operator")
                        .password("{noop}operator")
                        .roles("OPERATOR")
                        .build(),
                User.withUsername("customer")
                        .password("{noop}customer")
                        .roles("CUSTOMER")
                        .build());
    }
}
