"""Check, then insert, with asyncpg. There is no row to lock yet; a unique index would also do."""
import asyncpg


async def _add_if_absent(db: asyncpg.Connection, email: str) -> None:
    if not await db.fetchval("SELECT count(*) FROM users WHERE email = $1", email):
        await db.execute("INSERT INTO users VALUES ($1)", email)


async def broken(url: str, email: str) -> None:
    db = await asyncpg.connect(url)
    async with db.transaction():
        await _add_if_absent(db, email)
    await db.close()


async def fixed(url: str, email: str) -> None:
    db = await asyncpg.connect(url)
    async with db.transaction():
        await db.execute("SELECT pg_advisory_xact_lock(hashtext($1))", email)
        await _add_if_absent(db, email)
    await db.close()
