/** How officers read each provider's replies. The newest that fits a file counts. */
export const replyChoicesMigration = `
  CREATE TABLE reply_choices (
    number INTEGER PRIMARY KEY AUTOINCREMENT, provider TEXT NOT NULL, choice TEXT NOT NULL, chosenBy TEXT NOT NULL, chosenAt TEXT NOT NULL
  ) STRICT`
