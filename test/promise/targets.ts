/** Finds the writing functions of a network by the selectors in its contracts' code, so that a new contract needs no entry here. */
import { type AbiParameter, type Hex, toFunctionSelector } from 'viem'
import { artifacts, isWriting } from './abis.ts'
import type { Chain } from './chain.ts'

export interface Target {
  /** Such as `CoverPools.buy`. Overloads share it. */
  title: string
  to: Hex
  selector: Hex
  inputs: readonly AbiParameter[]
}

/** The part of an ABI's selectors that the code must push. The optimiser computes a few. */
const MIN_MATCH = 0.9
/** Anybody can make the test token, which no real one allows. */
const LEFT_OUT = ['TestStablecoin.mint']

const selectors = new WeakMap()
/** Lists an ABI's selectors as the code pushes them, without leading zeros. */
const listSelectors = abi =>
  selectors.getOrInsertComputed(abi, () =>
    abi.filter(({ type }) => type === 'function').map(item => toFunctionSelector(item).replace(/^0x(00)*/, '')),
  )

function nameCode(code: string): string | undefined {
  const pushes = code.matchAll(/(?=63(\w{8}))|(?=62(\w{6}))|(?=61(\w{4}))/g)
  const pushed = new Set(pushes.map(match => match[1] ?? match[2] ?? match[3]))
  const fits = Object.entries(artifacts).flatMap(([name, { abi }]) => {
    const all = listSelectors(abi)
    const found = all.filter(selector => pushed.has(selector)).length
    return found > 0 && found >= all.length * MIN_MATCH ? [{ name, score: found - 2 * (all.length - found) }] : []
  })
  return fits.toSorted((a, b) => b.score - a.score)[0]?.name
}

const names = new Map<string, string | undefined>()

/** @param abis by address: the name and ABI of each contract that has the code of an earlier release */
export async function findTargets(chain: Chain, addresses: Iterable<Hex>, abis = {}): Promise<Target[]> {
  const contracts = []
  const implementations = new Set()
  for (const to of addresses) {
    let code = await chain.ask('eth_getCode', to, 'latest')
    // A clone (ERC-1167) has the functions of its implementation, which holds nothing itself.
    const [, implementation] = /^0x363d3d373d3d3d363d73(\w{40})/.exec(code) ?? []
    if (implementation) {
      implementations.add(`0x${implementation}`)
      code = await chain.ask('eth_getCode', `0x${implementation}`, 'latest')
    }
    const { name = names.getOrInsertComputed(code, nameCode), abi = artifacts[name]?.abi } = abis[to] ?? {}
    if (name) contracts.push({ name, abi, to })
  }
  return contracts
    .filter(({ to }) => !implementations.has(to))
    .flatMap(({ name, abi, to }) =>
      abi
        .filter(isWriting)
        .map(item => ({ title: `${name}.${item.name}`, to, selector: toFunctionSelector(item), inputs: item.inputs })),
    )
    .filter(({ title }) => !LEFT_OUT.includes(title))
    .sort((a, b) => a.title.localeCompare(b.title, 'en'))
}
