/** The build of csv-parse for Node. Pages get `csv-parse.browser.ts`. */
export { CsvError, parse } from 'csv-parse/sync'
