import { xmlText } from '../../../shared/intake/xml.ts'
import { Refusal } from '../../../shared/refusal.ts'
import { rowsOf } from '../rows.ts'
import type { Document } from './document.ts'
import { WHOLE } from './pages.ts'

/** FHIR, Atom and WFS. */
const NEXT = /<relation value=["']next["']|<(?:\w+:)?link\s[^<>]{0,2000}rel=["']next["']|\snext=["']http/

/** XML. WaterML states its unit and its code for missing values. @throws Refusal */
export function xmlDocument(bytes: Uint8Array, text: string, at: string): Document {
  if (/^\s*(?:<!doctype html|<html[\s>])/i.test(text))
    throw new Refusal('source-error', 'this is a web page, not data: check the address')
  const stated = (pattern: RegExp) => [...new Set([...text.matchAll(pattern)].map(([, one = '']) => xmlText(one)))]
  const units = stated(/<(?:\w+:)?unitCode>([^<]{1,40})</g)
  return {
    rows: rowsOf(bytes, at, [], () => true),
    names: [],
    page: NEXT.test(text) ? { ...WHOLE, next: 'a link names a next page' } : WHOLE,
    missing: stated(/<(?:\w+:)?noDataValue>([^<]{1,40})</g),
    unitOf: () => (units.length === 0 ? null : units.join(' and ')),
    zone: null,
  }
}
