/** Many countries write six thousand as 6.000. Commands read a point as the decimal point, and say so where it may be meant otherwise. */
const DOUBTFUL = /^(?:\d+=)?([1-9]\d{0,2})\.(\d{3}) ?([A-Za-z]\w*)$/

/** @returns a warning for each amount among a command's values that could be a thousand times larger */
export const findThousands = (input: object = {}): string[] =>
  Object.values(input)
    .flat()
    .flatMap(value => {
      const [, whole, fraction, unit] = (typeof value === 'string' && DOUBTFUL.exec(value.trim())) || []
      if (!unit) return []
      const read = `${Number(`${whole}.${fraction}`)} ${unit}`
      return `"${whole}.${fraction} ${unit}" is read as ${read}. If you mean thousands, write "${whole}${fraction} ${unit}".`
    })
