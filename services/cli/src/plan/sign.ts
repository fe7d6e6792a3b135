import { existsSync } from 'node:fs'
import { addSignature, findDecision, statementsSchema } from '@nexus/cover/plan/decisions'
import { inputError } from '@nexus/kit/errors'
import { type Input, jsonOption, required } from '../shared/fields.ts'
import { readBytes, readJson, writeJson } from '../shared/files.ts'
import { emit } from '../shared/output.ts'
import { signerOf, signerOptions } from '../shared/signer.ts'
import { planIn } from './file.ts'

export const signOptions = {
  ...signerOptions,
  decision: required('name', 'name of the source in the plan'),
  document: required('file', 'the minutes or the letter; only its hash is published'),
  out: required('file', 'list of statements: publish it at the address that the plan names'),
  ...jsonOption,
}

export async function signDecision(file: string, options: Input<typeof signOptions>): Promise<void> {
  const { decision, document, out, json } = options
  const plan = await planIn(file)
  const source = findDecision(plan, decision, file)
  const account = await signerOf(options)
  const known = statementsSchema.safeParse(existsSync(out) ? await readJson(out) : [])
  if (!known.success) throw inputError('bad-statements', `${out} is not a list of statements: choose another file`)
  const { statement, statements, missingSignatures } = await addSignature(plan, {
    decision,
    account,
    document: await readBytes(document),
    statements: known.data,
    nowSeconds: Math.floor(Date.now() / 1000),
  })
  await writeJson(out, statements)
  emit(json === true, statement, () =>
    [
      statement.text,
      '',
      missingSignatures > 0
        ? `Signed. ${missingSignatures} signature is missing: send ${out} to the other person`
        : `Signed by both. Publish ${out} at ${source.address}`,
    ].join('\n'),
  )
}
