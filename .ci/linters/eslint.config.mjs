import js from "@eslint/js";
import globals from "globals";

export default [
	js.configs.recommended,
	// The pages load their scripts as they are, without a build step.
	{ files: ["**/*.js"], languageOptions: { sourceType: "script", globals: globals.browser } },
	{ files: ["**/*.cjs", "**/*.mjs"], languageOptions: { globals: globals.node } },
];
