/**
 * Import this file in a test, or in its helper, that listens on the fixed ports of the manual.
 * The runner never runs two steps with such tests at once.
 */
export {}
