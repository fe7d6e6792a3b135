/** Each text to a farmer, under its ID in the outbox. Erasure empties a row and keeps it, so that it is not written again. */
export const farmerTextsMigration = `
  CREATE TABLE farmer_texts (
    number INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL UNIQUE, person TEXT NOT NULL, phone TEXT NOT NULL,
    words TEXT NOT NULL, state TEXT NOT NULL, tries INTEGER NOT NULL, atMs INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX farmer_texts_person ON farmer_texts (person);
  CREATE INDEX farmer_texts_waiting ON farmer_texts (tries, number) WHERE state = 'waiting';
  CREATE INDEX sales_untold ON sales (id) WHERE told <> state;
  CREATE INDEX complaints_sale ON complaints (sale);
  CREATE INDEX complaints_phone ON complaints (phone)`

/**
 * - search_sources: each entry of the vault, and each held row.
 * - search_terms: the words of its name, and its IDs.
 * - search_words: each word of any name, under every three letters in it.
 */
export const searchMigration = `
  CREATE TABLE search_sources (number INTEGER PRIMARY KEY AUTOINCREMENT, source TEXT NOT NULL UNIQUE) STRICT;
  CREATE TABLE search_terms (term TEXT NOT NULL, source INTEGER NOT NULL, PRIMARY KEY (term, source)) STRICT;
  CREATE INDEX search_terms_source ON search_terms (source);
  CREATE TABLE search_words (trigram TEXT NOT NULL, word TEXT NOT NULL, PRIMARY KEY (trigram, word)) STRICT;
  CREATE INDEX search_words_word ON search_words (word)`

/** `told`: the last state of an order whose text is queued or sent. */
export const orderNewsMigration = `
  ALTER TABLE fiat_orders ADD COLUMN told TEXT NOT NULL DEFAULT '';
  CREATE INDEX fiat_orders_told ON fiat_orders (told, state)`
