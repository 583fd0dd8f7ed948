import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/** Keeps each number as a key in a database without transactions, and syncs each write. */
final class RocksStore implements NumberSet {
    private static final int VALUE_BYTES = 4000;
    // This is the smallest size. No test would fill the default of 64 MiB.
    private static final int MEMTABLE_BYTES = 64 * 1024;

    private final RocksDB db;
    private final WriteOptions synced = new WriteOptions().setSync(true);

    private RocksStore(String directory) throws RocksDBException {
        db = RocksDB.open(new Options().setCreateIfMissing(true).setWriteBufferSize(MEMTABLE_BYTES), directory);
    }

    public static void main(String[] args) throws Exception {
        RocksDB.loadLibrary();
        new RocksStore(args[0]).serve();
    }

    @Override
    public void add(long number) throws RocksDBException {
        db.put(synced, ByteBuffer.allocate(Long.BYTES).putLong(number).array(), "x".repeat(VALUE_BYTES).getBytes());
    }

    @Override
    public List<Long> read() throws RocksDBException {
        List<Long> numbers = new ArrayList<>();
        try (RocksIterator keys = db.newIterator()) {
            for (keys.seekToFirst(); keys.isValid(); keys.next()) {
                numbers.add(ByteBuffer.wrap(keys.key()).getLong());
            }
            keys.status();
        }
        return numbers;
    }
}
