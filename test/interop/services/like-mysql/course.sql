/* In the style of Navicat, and of tables that are written by hand. */
SET NAMES utf8mb4;
CREATE TABLE `tags` (
  `word` varchar(40) CHARACTER SET utf8mb4 COLLATE utf8mb4_0900_as_cs NOT NULL COMMENT '标签',
  PRIMARY KEY (`word`) USING BTREE
) ENGINE = InnoDB CHARACTER SET = utf8mb4 COLLATE = utf8mb4_0900_ai_ci ROW_FORMAT = Dynamic;
INSERT INTO tags VALUES ('tea'), ('Tea'), ('téa');
CREATE TABLE plain (word varchar(40) PRIMARY KEY);
CREATE TABLE with_charset (word varchar(40) PRIMARY KEY) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4;
INSERT INTO plain VALUES ('😀'), ('😭');
SET @word = '😭';
INSERT INTO with_charset SELECT word FROM plain WHERE word = @word;
CREATE PROCEDURE unused() SELECT 1;
DROP PROCEDURE unused;
