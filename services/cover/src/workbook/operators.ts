/** Formulas that work value by value. A condition is 1 or 0. */
import { type Call, COMPARISONS, listNodes, type Node } from '../../../../oracles/models/expression/syntax.ts'

const SIGNS: Readonly<Record<string, string>> = { '==': '=', '!=': '<>' }

/** Spreadsheets keep 15 digits, and a long sum spoils the last two. Converted data have nine decimals. */
export const safeDecimals = (size: number): number => Math.min(9, 13 - `${Math.floor(Math.abs(size))}`.length)

/** Whether complete data can leave it unknown, which a spreadsheet shows as an error. */
const canBeUnknown = (root: Node): boolean =>
  listNodes(root).some(
    node => node.kind === 'call' && ['/', 'slice'].includes(node.name) && node.args[1]?.kind !== 'number',
  )

/** @returns a function from the operands' addresses to the formula */
export function operatorFormula({ name, args }: Call): (a: string, b: string, c: string) => string {
  if (COMPARISONS.includes(name)) {
    // In binary, 0.1 + 0.2 is above 0.3.
    const decimals = Math.min(...args.map(arg => safeDecimals(arg.kind === 'number' ? Number(arg.text) : 0)))
    return (a, b) => `IF(ROUND(${a}-${b},${decimals})${SIGNS[name] ?? name}0,1,0)`
  }
  /** Zero times an unknown value is zero; `and` and `or` have such a deciding value too. */
  const decidedBy = (value: number, plain: (a: string, b: string) => string) =>
    args.some(canBeUnknown)
      ? (a: string, b: string) => `IFERROR(${plain(a, b)},IF(IFERROR(${a},${b})=${value},${value},NA()))`
      : plain
  switch (name) {
    case '+':
    case '-':
    case '/':
      return (a, b) => `${a}${name}${b}`
    case '*':
      return decidedBy(0, (a, b) => `${a}*${b}`)
    case 'and':
      return decidedBy(0, (a, b) => `IF(AND(${a}=1,${b}=1),1,0)`)
    case 'or':
      return decidedBy(1, (a, b) => `IF(OR(${a}=1,${b}=1),1,0)`)
    case 'not':
      return a => `1-${a}`
    case 'neg':
      return a => `-${a}`
    case 'abs':
      return a => `ABS(${a})`
    case 'exp':
      return a => `EXP(${a})`
    case 'min':
    case 'max':
      return (a, b) => `${name.toUpperCase()}(${a},${b})`
    case 'clip':
      return (x, lowest, highest) => `MIN(MAX(${x},${lowest}),${highest})`
    case 'where':
      return (condition, a, b) => `IF(${condition}=1,${a},${b})`
    default:
      throw new Error(`the function ${name} has no formula for workbooks`)
  }
}
