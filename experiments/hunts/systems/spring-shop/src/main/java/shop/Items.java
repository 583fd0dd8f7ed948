package shop;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Caches rows in memory, where the writes of other instances do not evict them. The fix does without the cache. */
@RestController
class Items {
    private final JdbcClient db;
    private final Map<Integer, Optional<Integer>> cache = new ConcurrentHashMap<>();
    private final boolean isFixed;

    Items(JdbcClient db, Bugs bugs) {
        this.db = db;
        this.isFixed = bugs.isFixed(Bugs.Bug.STALE_CACHE);
    }

    @GetMapping("/items/{key}")
    Map<String, Integer> read(@PathVariable int key) {
        Optional<Integer> value = isFixed ? load(key) : cache.computeIfAbsent(key, this::load);
        return Collections.singletonMap("value", value.orElse(null));
    }

    @PutMapping("/items/{key}")
    void write(@PathVariable int key, @RequestBody int value) {
        db.sql("INSERT INTO items VALUES (?, ?) ON CONFLICT (k) DO UPDATE SET v = excluded.v")
                .params(key, value)
                .update();
        cache.remove(key);
    }

    private Optional<Integer> load(int key) {
        return db.sql("SELECT v FROM items WHERE k = ?").param(key).query(Integer.class).optional();
    }
}
