<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<!-- The checks of Spring's own projects, without the @author tag they ask for. The license plugin checks the header.
		Tags are checked below with other options. Auto-configurations of static bean methods are no utility classes,
		and SpEL wants public methods in private classes. -->
	<module name="io.spring.javaformat.checkstyle.SpringChecks">
		<property name="headerType" value="unchecked"/>
		<property name="excludes" value="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck,com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck,io.spring.javaformat.checkstyle.check.SpringHideUtilityClassConstructor,io.spring.javaformat.checkstyle.check.SpringMethodVisibilityCheck"/>
	</module>
	<module name="com.puppycrawl.tools.checkstyle.filters.SuppressionSingleFilter">
		<property name="checks" value="Javadoc"/>
		<property name="files" value="[\\/](lock-testsupport|benchmarks)[\\/]"/>
	</module>
	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.MissingJavadocTypeCheck"/>
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.MissingJavadocMethodCheck">
			<property name="tokens" value="METHOD_DEF, ANNOTATION_FIELD_DEF"/>
			<property name="allowMissingPropertyJavadoc" value="true"/>
			<!-- The name of a test says it. -->
			<property name="allowedAnnotations" value="Override, Test, ParameterizedTest, TestFactory"/>
		</module>
		<module name="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck">
			<property name="accessModifiers" value="public, protected"/>
			<property name="tokens" value="METHOD_DEF, CTOR_DEF, ANNOTATION_FIELD_DEF"/>
		</module>
	</module>
</module>
