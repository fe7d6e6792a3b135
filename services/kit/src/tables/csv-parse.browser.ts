/** The build of csv-parse for browsers, which brings its own `Buffer`. It is 14 kB, so a page loads it only to read a table. */
export { CsvError, parse } from 'csv-parse/browser/esm/sync'
