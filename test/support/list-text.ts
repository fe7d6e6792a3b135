/** The file of a distribution list, as one text. */
import { type ListView, listLines } from '@nexus/cover/terms/distribution/list'

/** The list as a JSON document, one entry a line. */
export const listText = (list: ListView): string => [...listLines(list)].join('')
