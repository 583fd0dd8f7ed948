package shop;

import java.util.Set;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/** The bugs that the property shop.bugs turns on. All others are fixed. */
@Component
record Bugs(@Value("${shop.bugs:}") Set<Bug> turnedOn) {
    enum Bug {
        LOST_UPDATE,
        STALE_CACHE,
        DOUBLE_CHARGE,
        DOUBLE_ROW,
        EXPIRED_LOCK,
        DUAL_WRITE
    }

    boolean isFixed(Bug bug) {
        return !turnedOn.contains(bug);
    }
}
