package dev.glomers.runner.released;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Lists what a program can rely on in a type, with one fact on each line. {@code .ci/save-release} runs this class
 * beside the jar of any release, so it uses only the JDK.
 */
final class ApiListing {
    /** The listing leaves this out of the names of our types. */
    static final String PREFIX = "dev.glomers.";

    static final String EXTENSIBLE = "can be extended";

    /** Begins the line of a method that a user's subtype has to implement. */
    static final String REQUIRES = "requires ";

    private static final Pattern OUR_TYPE = Pattern.compile(Pattern.quote(PREFIX) + "([\\w.$]+)");

    /** What a type inherits from these is not our promise. So a record may become a class. */
    private static final Set<Class<?>> ROOTS = Set.of(Object.class, Record.class, Enum.class, Throwable.class);

    private final Set<String> apiTypes;

    ApiListing(Set<String> apiTypes) {
        this.apiTypes = apiTypes;
    }

    /** Prints api.txt. The arguments are a release's jar and api-types.txt. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        List<String> names = classNames(arguments[0]);
        Map<String, Pattern> membersByType = new TreeMap<>();
        for (String line : Files.readAllLines(Path.of(arguments[1]))) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split(" ", 2);
            boolean isWhole = words.length == 1;
            Pattern types = Pattern.compile(words[0] + (isWhole ? "(\\$.*)?" : ""));
            for (String name : names) {
                if (types.matcher(name).matches() && isPublic(load(name))) {
                    membersByType.put(name, Pattern.compile(isWhole ? ".*" : words[1]));
                }
            }
        }
        ApiListing listing = new ApiListing(membersByType.keySet());
        for (Map.Entry<String, Pattern> type : membersByType.entrySet()) {
            System.out.println(type.getKey());
            listing.facts(load(type.getKey()), type.getValue().asMatchPredicate())
                    .forEach(fact -> System.out.println("  " + fact));
        }
    }

    private static List<String> classNames(String jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar)) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .map(file -> file.replace('/', '.'))
                    .filter(file -> file.startsWith(PREFIX) && file.endsWith(".class"))
                    .map(file -> file.substring(PREFIX.length(), file.lastIndexOf('.')))
                    .toList();
        }
    }

    static Class<?> load(String name) throws ClassNotFoundException {
        return Class.forName(PREFIX + name, false, ApiListing.class.getClassLoader());
    }

    private static boolean isPublic(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return Modifier.isPublic(type.getModifiers()) && (outer == null || isPublic(outer));
    }

    /** Members that take an internal type are left out, since no program can call them. */
    SortedSet<String> facts(Class<?> type, Predicate<String> isPromisedName) {
        SortedSet<String> facts = new TreeSet<>();
        if (isPublic(type)) {
            facts.add("is a public " + (type.isInterface() ? "interface" : type.isEnum() ? "enum" : "class"));
        }
        supertypes(type).filter(this::isApi).forEach(supertype -> facts.add("extends " + name(supertype)));
        for (Field field : type.getFields()) {
            if (isPromisedName.test(field.getName())) {
                facts.add(field.getName() + result(field, field.getGenericType()));
            }
        }
        Stream.<Executable>concat(
                        Stream.of(type.getConstructors()),
                        Stream.of(type.getMethods()).map(ApiListing::declaration))
                .filter(member -> !isInEveryType(member) && isPromisedName.test(member.getName()))
                .filter(member -> Stream.of(member.getGenericParameterTypes()).allMatch(this::isApi))
                .forEach(member -> facts.add(signature(member)));
        boolean isOpen = !type.isSealed() && !Modifier.isFinal(type.getModifiers());
        if (isOpen && (type.isInterface() || type.getConstructors().length > 0)) {
            facts.add(EXTENSIBLE);
            Stream.of(type.getMethods())
                    .filter(method -> Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
                    .filter(method -> !isInEveryType(method))
                    .forEach(method -> facts.add(REQUIRES + signature(method)));
        }
        return facts;
    }

    /** A method that is inherited from a class that is not public appears as a bridge, which has no generic types. */
    private static Method declaration(Method method) {
        Class<?> parent = method.getDeclaringClass().getSuperclass();
        if (!method.isBridge() || parent == null) {
            return method;
        }
        return Stream.of(parent.getDeclaredMethods())
                .filter(inherited -> inherited.getName().equals(method.getName())
                        && inherited.getReturnType().equals(method.getReturnType())
                        && Arrays.equals(inherited.getParameterTypes(), method.getParameterTypes()))
                .findFirst()
                .orElse(method);
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .filter(supertype -> !ROOTS.contains(supertype))
                .flatMap(supertype -> Stream.concat(Stream.of(supertype), supertypes(supertype)));
    }

    private static boolean isInEveryType(Executable member) {
        return ROOTS.contains(member.getDeclaringClass())
                || Set.of("equals/1", "hashCode/0", "toString/0")
                        .contains(member.getName() + "/" + member.getParameterCount());
    }

    private String signature(Executable member) {
        String parameters = "(" + names(member.getGenericParameterTypes()) + ")";
        if (member.isVarArgs()) {
            parameters = parameters.replace("[])", "...)");
        }
        String exceptions = names(member.getGenericExceptionTypes());
        String head = member instanceof Method method
                ? method.getName() + parameters + result(method, method.getGenericReturnType())
                : "new" + parameters;
        return exceptions.isEmpty() ? head : head + " throws " + exceptions;
    }

    private String result(Member member, Type type) {
        return ": " + (Modifier.isStatic(member.getModifiers()) ? "static " : "") + name(type);
    }

    private String names(Type[] types) {
        return Stream.of(types).map(this::name).collect(joining(", "));
    }

    /** Internal types may move, so they all have one name. */
    private String name(Type type) {
        return isApi(type)
                ? type.getTypeName().replace(PREFIX, "").replaceAll("java\\.(lang|util)\\.", "")
                : "internal";
    }

    private boolean isApi(Type type) {
        return OUR_TYPE.matcher(type.getTypeName()).results().allMatch(ours -> apiTypes.contains(ours.group(1)));
    }
}
