/**
 * Opening a keystore takes half a second by design. The same passphrase, salt and cost give the same key, so the processes of a test share
 * their results, in a private folder that the first of them makes and removes. Load this before the product.
 */
import crypto from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFile } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import path from 'node:path'

function makeFolder() {
  const folder = mkdtempSync(path.join(tmpdir(), 'nexus-derived-keys-'))
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
  return folder
}

process.env.TEST_DERIVED_KEYS ??= makeFolder()
const folder = process.env.TEST_DERIVED_KEYS
const { scrypt } = crypto
crypto.scrypt = (passphrase, salt, length, options, done) => {
  const asked = JSON.stringify([Buffer.from(passphrase), Buffer.from(salt), length, options])
  const file = path.join(folder, crypto.createHash('sha256').update(asked).digest('hex'))
  const known = existsSync(file) && readFileSync(file)
  if (known.length === length) return done(null, known)
  scrypt(passphrase, salt, length, options, (error, key) =>
    error ? done(error) : writeFile(file, key, () => done(null, key)),
  )
}
syncBuiltinESMExports()
