package numbers;

import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Keeps a set of numbers in PostgreSQL, with Spring Boot's defaults: Tomcat, Jackson and HikariCP. */
@SpringBootApplication
@RestController
public class Numbers {
    private final JdbcTemplate database;

    Numbers(JdbcTemplate database) {
        this.database = database;
    }

    public static void main(String[] args) {
        SpringApplication.run(Numbers.class, args);
    }

    @PostMapping("/numbers")
    void add(@RequestBody long number) {
        database.update("INSERT INTO numbers VALUES (?)", number);
    }

    @GetMapping("/numbers")
    List<Long> read() {
        return database.queryForList("SELECT number FROM numbers ORDER BY number", Long.class);
    }
}
