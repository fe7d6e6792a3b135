import type { KeeperCall, View } from '../tasks/job.ts'

/** The steps that would succeed now, in this order. None of them may depend on one before it. */
export async function possible(view: Pick<View, 'simulate'>, steps: readonly KeeperCall[]): Promise<KeeperCall[]> {
  const answers = await view.simulate(steps.map(({ call }) => call))
  return steps.filter((_, n) => answers[n]?.ok)
}
