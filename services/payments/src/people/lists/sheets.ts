import { Refusal } from '@nexus/kit/tables/refusal'
import { type ChosenSheet, chooseSheet, type SheetOptions } from '@nexus/kit/tables/sheets'
import { tableText } from '@nexus/kit/tables/table-text'
import { windowsEncodings } from '@nexus/kit/tables/windows'
import { readCurrency } from '../../formats/currency-signs.ts'
import { isOwnSign } from '../../formats/own-currency.ts'
import type { Template } from '../../formats/template.ts'
import { findHeader, type Header, type HeaderChoices } from './header.ts'
import { Question } from './question.ts'

export interface SheetChoices extends HeaderChoices, Pick<SheetOptions<Header>, 'sheet'> {
  /** Of a text file that is not Unicode, such as `windows-1256`. */
  encoding?: string | undefined
}

export type ListSheet = ChosenSheet<Header>

/** The sheet that has the columns which a template needs. @throws Refusal */
export const readSheet = (bytes: Uint8Array, template: Template, choices: SheetChoices): ListSheet =>
  chooseSheet(bytes, {
    findHeader: text => findHeader(text, template, choices),
    sheet: choices.sheet,
    asksForSheet: true,
    decode: content => readText(content, choices.encoding),
    isUnit: text => readCurrency(text).length > 0 || isOwnSign(text, template.currency, true),
  })

function readText(bytes: Uint8Array, encoding: string | undefined): string {
  try {
    return tableText(bytes, encoding)
  } catch (cause) {
    if (!(cause instanceof Refusal) || cause.code !== 'which-encoding') throw cause
    const choices = [...new Set([...`${cause.details['encodings']}`.split(' '), ...windowsEncodings])]
    const { code, message, details } = cause
    throw new Question({ about: 'encoding', code, message, choices }, ', or choose with --encoding', details)
  }
}
