package dev.glomers.bench.client.sql;

import dev.glomers.bench.client.database.DatabaseConnection;
import dev.glomers.bench.support.Seed;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;

/** The ways in which a client proves to MySQL that it knows a password. */
record MysqlPassword(String password) {
    static final String NATIVE = "mysql_native_password";
    static final String SHA2 = "caching_sha2_password";

    private static final String SHA_1 = "SHA-1";
    private static final int SHA_1_BYTES = 20;

    /** The answer to a challenge of the method {@link #SHA2}, or else of {@link #NATIVE}. */
    byte[] scramble(String method, byte[] nonce) {
        if (password.isEmpty()) {
            return new byte[0];
        }
        String hash = method.equals(SHA2) ? "SHA-256" : SHA_1;
        byte[] once = digest(hash, password.getBytes(StandardCharsets.UTF_8));
        byte[] twice = digest(hash, once);
        return xor(once, method.equals(SHA2) ? digest(hash, twice, nonce) : digest(hash, nonce, twice));
    }

    /**
     * The password for a server that has not cached it, in RSAES-OAEP with SHA-1 as RFC 8017 defines it. The JDK's
     * cipher takes its random bytes from a SecureRandom, whereas a test must send the same bytes each time.
     */
    byte[] encrypted(String pem, byte[] nonce, Seed seed) {
        RSAPublicKey key = publicKey(pem);
        int size = (key.getModulus().bitLength() + Byte.SIZE - 1) / Byte.SIZE;
        byte[] message = xor((password + "\0").getBytes(StandardCharsets.UTF_8), nonce);
        ByteBuffer block = ByteBuffer.allocate(size - SHA_1_BYTES - 1);
        if (message.length + 1 + SHA_1_BYTES > block.capacity()) {
            throw new DatabaseConnection.MalformedException("the password is too long for the server's RSA key");
        }
        block.put(digest(SHA_1))
                .position(block.capacity() - message.length - 1)
                .put((byte) 1)
                .put(message);
        byte[] random = new byte[SHA_1_BYTES];
        seed.stream().nextBytes(random);
        byte[] masked = xor(block.array(), mask(random, block.capacity()));
        byte[] padded = ByteBuffer.allocate(size - 1)
                .put(xor(random, mask(masked, SHA_1_BYTES)))
                .put(masked)
                .array();
        byte[] number = new BigInteger(1, padded)
                .modPow(key.getPublicExponent(), key.getModulus())
                .toByteArray();
        int length = Math.min(size, number.length);
        return ByteBuffer.allocate(size)
                .position(size - length)
                .put(number, number.length - length, length)
                .array();
    }

    private static RSAPublicKey publicKey(String pem) {
        try {
            byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
            return (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new DatabaseConnection.MalformedException("the server has sent no RSA key for the password");
        }
    }

    /** MGF1. */
    private static byte[] mask(byte[] source, int length) {
        ByteArrayOutputStream mask = new ByteArrayOutputStream();
        for (int counter = 0; mask.size() < length; counter++) {
            mask.writeBytes(digest(
                    SHA_1,
                    source,
                    ByteBuffer.allocate(Integer.BYTES).putInt(counter).array()));
        }
        return Arrays.copyOf(mask.toByteArray(), length);
    }

    /** Repeats the key as often as needed. */
    private static byte[] xor(byte[] data, byte[] key) {
        byte[] result = new byte[data.length];
        for (int i = 0; i < data.length; i++) {
            result[i] = (byte) (data[i] ^ key[i % key.length]);
        }
        return result;
    }

    private static byte[] digest(String algorithm, byte[]... parts) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            Arrays.stream(parts).forEach(digest::update);
            return digest.digest();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This JVM lacks " + algorithm, e);
        }
    }
}
