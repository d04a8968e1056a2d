// The table: rows with their past, so that a reader sees them as they were when it began.
//
// A row has one writer at a time. What it writes is the newest version, which the others do not see before it commits.
#pragma once

#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/services/sql/lock_queue.hpp"
#include "sim/services/sql/statements.hpp"

namespace lockstep::sql {

/// Counts the transactions that have committed a change. A reader sees what was committed up to one of them.
using Commit = std::uint64_t;

struct Version {
  Commit commit = 0;
  std::uint32_t life = 0;  ///< a row that is deleted and inserted again is another row
  bool exists = false;     ///< false: deleted, or not there yet
  Row row{};
};

/// All there is under one name.
struct Record {
  std::string name;
  Key key{};
  std::size_t place = 0;         ///< in what Table::by_name() returned last
  Version newest;                ///< not committed yet if there is a writer
  Session* writer = nullptr;
  std::vector<Version> past;     ///< committed versions, the newest last
  LockQueue locks;
  LockQueue line;                ///< PostgreSQL: see postgresql.hpp
  bool in_index = false;         ///< MariaDB: a deleted row stays in the index until it is purged
  Record* next = nullptr;        ///< by name

  Commit committed() const { return past.empty() ? 0 : past.back().commit; }
};

/// What a transaction has changed: for a rollback.
struct Change {
  Record* record = nullptr;
  Version before;
  Session* writer_before = nullptr;
  bool was_in_index = false;
};

class Table {
 public:
  /// The number of a name, which it keeps. Rows are read in the order of their names.
  Key key(std::string_view name);
  Record& at(Key key) { return records_[key]; }
  /// The record with the smallest name, from which Record::next leads to all others; nullptr: there is none.
  Record* first() const { return index_.empty() ? nullptr : index_.begin()->second; }
  /// In the order of the names. After a new name, this takes time in proportion to the table.
  const std::vector<Record*>& by_name() const;

  /// The row as this session sees it; nullptr: it sees none. Needs: nothing is written while the result is in use.
  const Version* seen(const Record& record, const Session& session, Commit snapshot) const;

  /// A row that was there before everything else.
  void load(Key key, const Row& row);
  void write(Session& session, Record& record, const Row& row) { change(session, record, true, row); }
  void remove(Session& session, Record& record) { change(session, record, false, record.newest.row); }
  /// What the session has changed is there for everybody. `oldest`: the first commit that a reader
  /// may still want to see.
  void commit(std::vector<Change>& changes, Commit oldest);
  static void undo(const Change& change);
  /// After a restart: nobody is writing, and nothing is locked.
  void recover();
  Commit last_commit() const { return last_commit_; }

 private:
  void change(Session& session, Record& record, bool exists, const Row& row);

  std::deque<Record> records_;    // by key; they stay where they are
  std::map<std::string_view, Record*> index_;
  mutable std::vector<Record*> by_name_;
  Commit last_commit_ = 0;
};

}  // namespace lockstep::sql
