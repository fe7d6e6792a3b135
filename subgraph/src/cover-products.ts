import { Bytes, JSONValueKind, ethereum, json } from '@graphprotocol/graph-ts'
import { BasketPublished, DocumentPublished, ProductPublished } from '../generated/CoverProducts/CoverProducts'
import { BasketPart, CoverBasket, CoverProduct, Document, DocumentTitle } from '../generated/schema'
import { text as textOf } from './json'
import { feed } from './protocol'
import { isZero, unsigned } from './words'

// feedId, formulaId, insteadId, reportSeconds, minEql, acceptsProvisional, paysAnyReading
const PRODUCT = '(bytes32,bytes32,bytes32,uint32,uint8,bool,bool)'
/** The length and step of its windows can follow. */
const PRODUCT_BYTES = 7 * 32
// combine, limit, parts; of a part: productId, from, to, limit
const BASKET = '(uint8,uint64,(bytes32,uint40,uint40,uint64)[])'
// In the order of the contract's enum
const COMBINATION = ['SUM', 'LARGEST', 'SMALLEST']
/** As in standards/offer.md. */
const MAX_DOCUMENT_BYTES = 16384

/** The contract has checked that the formula, and the product that counts instead, are published. */
export function handleProductPublished(event: ProductPublished): void {
  const text = event.params.product
  const fields = ethereum.decode(PRODUCT, Bytes.fromUint8Array(text.slice(0, PRODUCT_BYTES)))!.toTuple()
  const product = new CoverProduct(event.params.productId)
  const instead: Bytes = fields[2].toBytes()
  product.encoded = text
  product.feed = feed(fields[0].toBytes()).id
  product.formula = fields[1].toBytes()
  if (!isZero(instead)) product.instead = instead
  product.reportSeconds = fields[3].toBigInt()
  product.minEql = fields[4].toI32()
  product.evidence = fields[5].toBoolean() ? 'PROVISIONAL' : 'FINAL'
  product.readings = fields[6].toBoolean() ? 'ANY' : 'WHOLE'
  if (text.length > PRODUCT_BYTES) {
    product.windowSeconds = unsigned(text, PRODUCT_BYTES, 32)
    product.stepSeconds = unsigned(text, PRODUCT_BYTES + 32, 32)
  }
  product.publishedAt = event.block.timestamp
  product.save()
}

export function handleBasketPublished(event: BasketPublished): void {
  const fields = ethereum.decode(BASKET, event.params.basket)!.toTuple()
  const basket = new CoverBasket(event.params.productId)
  basket.combination = COMBINATION[fields[0].toI32()]
  basket.encoded = event.params.basket
  basket.limit = fields[1].toBigInt()
  basket.publishedAt = event.block.timestamp
  basket.save()
  const parts = fields[2].toTupleArray<ethereum.Tuple>()
  for (let i = 0; i < parts.length; i++) {
    const part = new BasketPart(basket.id.concatI32(i))
    part.basket = basket.id
    part.index = i
    part.product = parts[i][0].toBytes()
    part.from = parts[i][1].toBigInt()
    part.to = parts[i][2].toBigInt()
    part.limit = parts[i][3].toBigInt()
    part.save()
  }
}

/** Anyone can publish any bytes, also twice. */
export function handleDocumentPublished(event: DocumentPublished): void {
  const hash = event.params.documentHash
  if (event.params.document.length > MAX_DOCUMENT_BYTES || Document.load(hash) != null) return
  const document = new Document(hash)
  document.encoded = event.params.document
  document.save()

  const title = new DocumentTitle(hash)
  const parsed = json.try_fromBytes(document.encoded)
  if (parsed.isOk && parsed.value.kind == JSONValueKind.OBJECT) {
    const fields = parsed.value.toObject()
    title.name = textOf(fields, 'name')
    const place = fields.get('place')
    if (place != null && place.kind == JSONValueKind.OBJECT) title.place = textOf(place.toObject(), 'name')
  }
  title.save()
}
