/** Programs and schemas of others, which check what Nexus writes. */
import { execFileSync } from 'node:child_process'
import { globSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { Ajv2020 } from 'ajv/dist/2020.js'
import { expect } from 'chai'

/** The schemas are not in this repository, so their absence fails nothing. It is said aloud. */
export function findSchemas(name: string): string | undefined {
  const folder = process.env['NEXUS_TEST_SCHEMAS']
  if (!folder)
    console.log(`      skipped: set NEXUS_TEST_SCHEMAS to a folder that has the published files in "${name}"`)
  return folder && path.join(folder, name)
}

export const readJsonFile = (...names: string[]) => JSON.parse(readFileSync(path.join(...names), 'utf8'))

/** The rows of the last statement. Large numbers are text. */
export async function duckdb(sql: string) {
  const { DuckDBInstance } = await import('@duckdb/node-api')
  const instance = await DuckDBInstance.create(':memory:', { autoinstall_known_extensions: 'false', threads: '1' })
  const connection = await instance.connect()
  try {
    return (await connection.runAndReadAll(sql)).getRowsJson()
  } finally {
    connection.closeSync()
    instance.closeSync()
  }
}

/** Validates with xmllint. @returns a function that evaluates XPath, or undefined without the schema */
export function checkIati(input: string): ((xpath: string) => string) | undefined {
  const folder = findSchemas('iati')
  if (!folder) return undefined
  const xmllint = (...args: string[]) =>
    execFileSync('xmllint', ['--nonet', ...args, '-'], { input, encoding: 'utf8', stdio: 'pipe' })
  xmllint('--noout', '--schema', path.join(folder, 'iati-activities-schema.xsd'))
  return xpath => xmllint('--xpath', xpath).trim()
}

/** OASIS's schema of a bundle does not know incidents, so each object is checked alone too. */
export function checkStix(bundle: { objects?: readonly { type: string }[] }): void {
  const folder = findSchemas('stix')
  if (!folder) return
  const schemas = globSync(`${folder}/schemas/*/*.json`).map(file => readJsonFile(file))
  const ajv = new Ajv2020({ schemas, strict: false, unicodeRegExp: false, validateFormats: false })
  const { objects = [] } = bundle
  const known = { type: 'bundle', ...bundle, objects: objects.filter(({ type }) => type !== 'incident') }
  for (const object of [known, ...objects]) {
    const { $id } = schemas.find(schema => schema.$id.endsWith(`/${object.type}.json`))
    expect(ajv.validate($id, object), `${object.type}: ${ajv.errorsText()}`).to.equal(true)
  }
}
