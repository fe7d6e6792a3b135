import solc from 'solc'
import { init, killThreads } from 'z3-solver'
import '../../scripts/solc.ts'

/** The prover's answer to one query: that the negation of what is claimed has no model (`unsat`), has one, or it gave up. */
export type Verdict = 'unsat' | 'sat' | 'unknown'

export interface Proof {
  /** Of each query; an assertion or operation in a loop has one for each turn. */
  verdicts: Verdict[]
  /** How many assertions there are in what was looked at. */
  assertions: number
}

interface CompilerOutput {
  errors?: { severity: string; errorCode: string; message: string; formattedMessage: string }[]
  auxiliaryInputRequested?: { smtlib2queries?: Record<string, string> }
}

/** Work, not time, so that a busy machine proves as much as an idle one. */
const MAX_WORK = '3000000'
/** The work for one query varies with what z3 has solved before. Any search that ends is a proof, so one that gives up is repeated. */
const MAX_SEARCHES = 4
/** One more than any loop goes round: then the last turn is the one that ends it. */
const LOOP_TURNS = 17

/**
 * Proves every assertion and every arithmetic operation that `contract` reaches: the compiler's own model checker turns the
 * source into SMT-LIB queries, and z3 answers them. All is proved when every verdict is `unsat`.
 *
 * A function without loops is inlined whole, and one with loops of at most 16 turns too, so that for them the bounded engine
 * is a complete one. To that engine a contract's constants are variables: theorems are to have numbers in their place.
 * @param untilUnproved stop at the first query that is not proved
 */
export async function prove(
  sources: Record<string, string>,
  contract: string,
  { untilUnproved = false } = {},
): Promise<Proof> {
  const [file] = Object.keys(sources)
  if (file === undefined) throw new Error('nothing to prove')
  const { errors = [], auxiliaryInputRequested } = compile({
    language: 'Solidity',
    sources: Object.fromEntries(Object.entries(sources).map(([name, content]) => [name, { content }])),
    settings: {
      modelChecker: {
        engine: 'bmc',
        bmcLoopIterations: LOOP_TURNS,
        solvers: ['smtlib2'],
        targets: ['assert', 'overflow', 'underflow', 'divByZero'],
        contracts: { [file]: [contract] },
        showUnproved: true,
      },
      outputSelection: { '*': { '*': [] } },
    },
  })
  const queries = Object.values(auxiliaryInputRequested?.smtlib2queries ?? {})
  if (queries.length === 0) throw new Error('the model checker asked nothing')

  const verdicts: Verdict[] = []
  for (const query of queries) {
    let verdict = known.get(query) ?? (await solve(query, 0))
    for (let seed = 1; verdict === 'unknown' && !untilUnproved && seed < MAX_SEARCHES; seed++)
      verdict = await solve(query, seed)
    known.set(query, verdict)
    verdicts.push(verdict)
    if (untilUnproved && verdict !== 'unsat') break
  }
  // before it has answers, the model checker says of every target that it might fail
  return { verdicts, assertions: errors.filter(({ message }) => /^BMC: Assertion violation/.test(message)).length }
}

/** By query: a text with a mistake has many queries of the text without. */
const known = new Map<string, Verdict>()
let started: ReturnType<typeof init> | undefined

async function solve(query: string, seed: number): Promise<Verdict> {
  started ??= init()
  const { Z3 } = await started
  Z3.global_param_set('rlimit', MAX_WORK)
  Z3.global_param_set('smt.random_seed', `${seed}`)
  const config = Z3.mk_config()
  const context = Z3.mk_context(config)
  const [answer] = (await Z3.eval_smtlib2_string(context, query)).split(/\s/, 1)
  Z3.del_context(context)
  Z3.del_config(config)
  return answer === 'unsat' || answer === 'sat' ? answer : 'unknown'
}

/** Lets the process end. */
export async function stopProver(): Promise<void> {
  if (started) await killThreads((await started).em)
  started = undefined
}

function compile(input: object): CompilerOutput {
  const output = JSON.parse(solc.compile(JSON.stringify(input))) as CompilerOutput
  const [error] = (output.errors ?? []).filter(({ severity }) => severity === 'error')
  if (error) throw new Error(error.formattedMessage)
  return output
}
