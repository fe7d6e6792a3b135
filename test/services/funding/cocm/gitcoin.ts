/**
 * A made-up round with a ring of twelve accounts, and its matches of a pool of 10,000 tokens. The matches are the output of
 * `get_qf_matching` in Gitcoin's qf-calculator (https://github.com/gitcoinco/qf-calculator, commit 4d9e48d).
 */
export const PROJECTS = ['bridge', 'clinic', 'garden', 'library', 'radio', 'school', 'solo', 'wells'] as const
export type Project = (typeof PROJECTS)[number]
/** One donor's gifts, in whole tokens. */
export type Basket = Partial<Record<Project, number>>

export const TOKEN = 1_000_000
export const RADIO = PROJECTS.indexOf('radio')

export const HONEST: readonly Basket[] = [
  { garden: 5 },
  { bridge: 10, clinic: 1, radio: 15.5, wells: 12.5 },
  { garden: 10, school: 2, wells: 12.5 },
  { school: 20 },
  { library: 5, school: 2, wells: 2 },
  { garden: 8, school: 5 },
  { bridge: 2.5, clinic: 40, radio: 2, wells: 20 },
  { library: 5 },
  { school: 40, wells: 12.5 },
  { radio: 10, wells: 2.5 },
  { bridge: 8, school: 8 },
  { clinic: 20, radio: 5, wells: 20 },
  { bridge: 5, radio: 8, school: 5, wells: 1 },
  { garden: 10 },
  { garden: 10, wells: 2.5 },
  { clinic: 5, garden: 2.5, school: 5, wells: 2 },
  { wells: 10 },
  { school: 5, wells: 2.5 },
  { bridge: 2, library: 5, radio: 2 },
  { bridge: 2 },
  { garden: 40, radio: 2, school: 5, wells: 1 },
  { garden: 2, school: 5 },
  { garden: 12.5 },
  { bridge: 40, clinic: 2.5, garden: 2.5, library: 8, radio: 10, school: 12.5, wells: 2 },
  { solo: 30 },
  { solo: 4 },
]
export const RING: readonly Basket[] = Array.from({ length: 12 }, () => ({ radio: 10 }))

/** In millionths of a token, in the order of `PROJECTS`. */
export const GITCOIN = {
  weight: [32173864, 13988426, 7683480, 7983028, 42217381, 75600873, 0, 158597688],
  plain: [448897255, 271326570, 1141993692, 105171519, 4850297467, 1550046945, 33911450, 1598355102],
  cocm: [951200714, 413559302, 227157426, 236013363, 1248131195, 2235093821, 0, 4688844178],
  half: [700048985, 342442936, 684575559, 170592441, 3049214331, 1892570383, 16955725, 3143599640],
  plainCapped: [653771629, 395158607, 1663193677, 153171253, 2500000000, 2257480313, 49388459, 2327836062],
  cocmCapped: [1546133845, 672221987, 369234148, 383629074, 2028780946, 2500000000, 0, 2500000000],
  quarterCapped: [780689689, 417046080, 1241123154, 187376983, 2500000000, 2339200702, 34563391, 2500000000],
  plainWithoutRing: [793375903, 479539494, 2018346661, 185878945, 898474325, 2739535337, 59934710, 2824914625],
  cocmWithoutRing: [947423018, 415055499, 228392623, 234752535, 1237599163, 2243096218, 0, 4693680944],
}

export const byProjectOf = (baskets: readonly Basket[]): Map<number, bigint>[] =>
  PROJECTS.map(
    project =>
      new Map(baskets.flatMap(({ [project]: tokens }, donor) => (tokens ? [[donor, BigInt(tokens * TOKEN)]] : []))),
  )
